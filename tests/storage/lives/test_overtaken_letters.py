"""Letters that are overtaken before they are posted. See docs/paper-cases.md."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.contract.operations.appeals import AppealDecision, OverturnDecision
from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.parties import TransferCase
from services.cases.contract.operations.sent_letters import WithdrawLetter
from services.cases.contract.operations.staff_cases import CorrectRegistration
from services.cases.contract.types.deficiencies import MissingItem
from services.chassis.i18n import last_day
from services.documents.contract.operations.posting import ListLettersToPost
from tests.storage.lives.other_cases import PLACE
from tests.storage.lives.town import ORGNRS

WHY = {"reason": "Vurdert på nytt"}


def asked(others):
    case = others.register(ago=0)
    others.post()
    others.call(AssignCase(case_id=case.case_id))
    missing = [MissingItem(code="clarify", text="Hvor går ledningen?")]
    return others.call(RequestInformation(case_id=case.case_id, missing=missing))


def withdrawn(others):
    others.call(WithdrawLetter(case_id=asked(others).case_id, **WHY))


def revoked(others):
    case = others.give_notice()
    others.post()
    others.order_repair(case.case_id)
    others.revoke_order(case.case_id)


def overturned(others):
    case = others.register()
    others.post()
    others.decide(case, "refused")
    others.receive(AppealDecision, case, text="Uenig")
    others.call(OverturnDecision(case_id=case.case_id, **WHY), "approver")


def corrected(others):
    case, values = others.register(), {"properties": [PLACE | {"address": "Storgata 9"}]}
    others.call(CorrectRegistration(case_id=case.case_id, values=values, **WHY))
    return case


def waited(write, count):
    def story(others):
        case = write(others)
        others.wait(count)
        return case

    return story


def notice(others):
    return others.give_notice()


def waiting(life):
    return life.call("staff", ListLettersToPost()).items


@pytest.mark.parametrize(
    ("story", "expected"),
    [
        (waited(asked, 21), [None]),
        (waited(asked, 22), ["date_passed"]),
        (waited(notice, 22), ["date_passed"]),
        (withdrawn, ["case_changed", None]),
        (revoked, ["case_changed", None]),
        (overturned, ["case_changed", None]),
        (corrected, ["case_changed"]),
    ],
)
def test_overtaken_letter_is_marked_and_not_ticked(life, story, expected):
    story(life.others)
    page = life.town.get("staff", "/brev-til-post?velg=alle").text
    assert (page.count("Utdatert."), page.count(" checked")) == (
        len(expected) - expected.count(None),
        expected.count(None),
    )
    assert [each.overtaken for each in waiting(life)] == expected


@pytest.mark.parametrize(
    ("story", "says", "due_on"),
    [
        (waited(asked, 28), "22. februar 2027", date(2027, 2, 22)),
        (waited(notice, 28), "22. februar 2027", date(2027, 2, 22)),
        (corrected, "Storgata 9", None),
    ],
)
def test_overtaken_letter_is_replaced(life, story, says, due_on):
    case = story(life.others)
    [old] = life.others.unposted()
    assert "Skriv på nytt" in life.town.shown("/brev-til-post")
    named = f"{case.case_id} {old.letter} {old.document_id}"
    assert life.town.post("/brev-til-post/erstatt", {"replace": named}).status_code == 303
    [new] = waiting(life)
    assert new.overtaken is None
    assert says in life.town.read(new.document)
    life.others.post()
    due_at = life.others.reload(case).due_at
    assert (due_at and last_day(due_at)) == due_on


def test_letter_that_went_to_a_wrong_address_is_marked(life):
    case = life.others.give_notice()
    life.others.post()
    moved = {"postal_address": "Nyveien 2, 5002 Fjordby"}
    life.others.call(CorrectRegistration(case_id=case.case_id, **moved, **WHY))
    page = life.town.shown("/brev-til-post?vis=sent")
    assert "Postboks 7" in page
    assert "Adressen er siden rettet til Nyveien 2" in page


def test_attached_firm_and_the_person_are_both_told(life):
    case = asked(life.others)
    life.others.post()
    life.others.call(TransferCase(case_id=case.case_id, orgnr=ORGNRS["b"], **WHY))
    [letter] = life.others.unposted()
    assert "Bo Rør AS" in life.town.read(letter)
    assert (
        "ubesvart mangelbrev. Svar senest 25. januar 2027"
        in life.town.mail_to("post@b.example")[-1]
    )
