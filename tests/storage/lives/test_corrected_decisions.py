"""What follows for everybody else when the utility corrects a decision, a name or a fee."""

from __future__ import annotations

import pytest

from services.cases.contract.operations import fees
from services.cases.contract.operations.completion import CheckItem, DeliverItem
from services.cases.contract.operations.corrected_decisions import CorrectDecision
from services.cases.contract.operations.endings import ReopenNotice
from services.cases.contract.operations.staff_cases import CorrectRegistration
from services.chassis import clock
from tests.storage.lives.answering import answer, finish, submit
from tests.storage.lives.project import WHY


def correct(life, **more):
    life.do(
        "approver", CorrectDecision(**life.on, conditions=["16 bar"], reason="Feil trykk", **more)
    )


def lines(life):
    basis = fees.GetInvoiceBasis(since=clock.today(), until=clock.today())
    return life.call("staff", basis).items


@pytest.mark.parametrize("appeal_anew", [True, False])
def test_a_corrected_condition_must_be_documented_again(life, appeal_anew):
    life.approve()
    item = {**life.on, "item": life.case.checklist.items[-1].item}
    life.do("a", DeliverItem(**item, text="Prøvd ved 6 bar"))
    life.do("staff", CheckItem(**item, approved=True))
    correct(life, appeal_anew=appeal_anew)
    assert life.case.checklist.items[-1].status == "returned"


def test_the_completion_letter_stops_approving_a_corrected_condition(life):
    life.approve()
    finish(life, life.case)
    correct(life)
    assert str(life.last("condition")) not in life.town.letter(life.town.case_id, "completion")


def test_a_misspelt_client_is_corrected_in_the_decision(life):
    life.approve()
    form = {"text": life.case.decision.text, "conditions": life.case.decision.conditions[0]}
    form |= {"client_name": "Rett Navn", "reason": "Feil navn"}
    life.town.post(f"/saker/{life.town.case_id}/rett-vedtak", form, who="approver")
    assert "Vedtaket gjelder Rett Navn" in life.town.letter(life.town.case_id, "decision")


def test_a_fee_is_moved_to_the_firm_that_has_the_case(life):
    life.approve()
    life.transfer("b")
    form = {"amount": "1000", "reason": "Feil foretak", "to_applicant": "yes"}
    life.town.post(f"/fakturagrunnlag/{lines(life)[0].line_id}/rett", form)
    assert [x.firm_name for x in lines(life)] == ["Ada Rør AS", "Ada Rør AS", "Bo Rør AS"]


def test_every_firm_and_the_owner_learn_of_a_correction(life):
    life.ask_owner("a")
    life.answer_as_owner(True)
    life.approve()
    life.join("b")
    correct(life)
    assert "Feil trykk" in life.town.mail_to("post@b.example")[-1]
    assert "er rettet" in life.town.mail_to("eier@liv.example")[-1]
    assert "Feil trykk" in life.town.shown(f"/eier/{life.links()[-1]}", "public")


def test_work_may_not_start_after_an_undone_acceptance(life):
    case, _ = answer(life, submit(life, "RORM"))
    life.others.call(ReopenNotice(case_id=case.case_id, **WHY))
    shown = life.town.shown(f"/saker/{case.case_id}", "a")
    assert ("uten å vente" in shown, "Vent med arbeidet" in shown) == (False, True)


def test_a_letter_states_no_fee_that_is_waived(life):
    life.approve()
    life.call("staff", fees.WaiveInvoiceLine(line_id=lines(life)[0].line_id, **WHY))
    correct(life)
    assert "Gebyret for saken" not in life.town.letter(life.town.case_id, "decision")


def test_a_wrong_amount_is_credited_and_charged_again(life):
    life.call(
        "staff",
        fees.AddPrice(
            item="case:RORM", amount_ore=1_850_000, vat_percent=25, applies_from=clock.today()
        ),
    )
    case, _ = answer(life, submit(life, "RORM"))
    path = f"/fakturagrunnlag/{lines(life)[0].line_id}/rett"

    for _ in range(2):
        life.town.post(path, {"amount": "1 850", "reason": "Feil pris"})

    assert [x.amount_ore for x in lines(life)] == [1_850_000, -1_850_000, 185_000]
    life.others.call(ReopenNotice(case_id=case.case_id, **WHY))
    assert sum(x.amount_ore for x in lines(life)) == 0
    answer(life, life.others.reload(case))
    assert sum(x.amount_ore for x in lines(life)) == 185_000


def test_the_bill_follows_a_corrected_name(life):
    case = life.others.decide(life.others.register("SAN", ago=0))
    life.others.call(CorrectRegistration(case_id=case.case_id, name="Rett Navn", **WHY))
    wrong = case.applicant.name
    paid = [(x.firm_name, x.amount_ore) for x in lines(life)]
    assert paid == [(wrong, 100_000), (wrong, -100_000), ("Rett Navn", 100_000)]
