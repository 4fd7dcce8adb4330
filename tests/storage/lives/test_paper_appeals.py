"""Appeals that come by post. See docs/paper-cases.md#appeals."""

from __future__ import annotations

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.appeals import (
    AppealDecision,
    OverturnDecision,
    PrepareAppeal,
    RejectAppeal,
    SendOnAppeal,
    UpholdDecision,
    WithdrawAppeal,
)
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.endings import ReopenCase
from services.cases.contract.operations.fees import AddPrice, GetInvoiceBasis
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.staff_cases import (
    CancelRegistration,
    LinkAppeal,
    ListUnlinkedAppeals,
)
from tests.storage.lives.model import PRIVATE
from tests.storage.lives.other_cases import days


def appeal(others, case, ago=0):
    return others.register("KLAGE", ago, followed_case=case.number)


def overturn(others, case):
    if case.status == "received":
        others.call(AssignCase(case_id=case.case_id))
    return others.call(OverturnDecision(case_id=case.case_id, reason="Medhold"), "approver")


def test_an_owners_appeal_sets_a_firms_permit_aside(life):
    life.approve()
    own_case = appeal(life.others, life.case)
    assert life.others.reload(life.case).status == "appealed"
    with pytest.raises(RemoteRefusal):
        life.call("a", WithdrawAppeal(**life.on))
    overturn(life.others, own_case)

    case = life.others.reload(life.case)
    assert (case.status, case.decision) == ("in_progress", None)
    mails = "SELECT message FROM delivery WHERE message ~ 'appeal'"
    assert len(set(life.town.portal.sql("notify", mails))) >= 2
    assert PRIVATE not in life.town.shown(f"/saker/{case.case_id}", "a")


def test_a_successful_appeal_ends_a_repair_order(life):
    others = life.others
    case = others.give_notice(email="pia@liv.example")
    others.order_repair(case.case_id)
    overturn(others, others.receive(AppealDecision, case, text="Røret er kommunens"))

    assert others.reload(case).repair.repair_by is None
    assert "Tett røret" not in life.town.shown(f"/eier/{life.links(case.case_id)[-1]}", "public")


def test_an_appeal_is_never_late_while_the_decision_is_unposted(life):
    case = life.others.decide(life.others.register("SAN"), "refused")
    life.others.wait(60)

    assert life.others.receive(AppealDecision, case, text="Urimelig").appeal.state == "in_time"


def test_an_appeal_must_name_a_decision(life):
    for number in ("VA-2020-000999", life.case.number):
        with pytest.raises(RemoteRefusal, match="InvalidForm"):
            life.others.register("KLAGE", followed_case=number)


def test_a_withdrawn_appeal_restores_the_decision(life):
    life.approve()
    life.others.receive(WithdrawCase, appeal(life.others, life.case))

    assert life.others.reload(life.case).status == "approved_with_conditions"


def test_a_reopened_appeal_reaches_the_decision_again(life):
    others = life.others
    life.approve()
    on = {"case_id": appeal(others, life.case).case_id}
    others.call(AssignCase(**on))
    others.call(RejectAppeal(**on, reason="Ikke part"), "approver")
    overturn(others, others.call(ReopenCase(**on, reason="Er part"), "approver"))

    assert others.reload(life.case).status == "in_progress"
    with pytest.raises(RemoteRefusal, match="NothingToAppeal"):
        others.call(ReopenCase(**on, reason="En gang til"), "approver")
    assert "Det tidligere vedtaket gjelder ikke" in life.town.shown(
        f"/saker/{life.case.case_id}", "a"
    )


@pytest.mark.parametrize("ending", ["avvist", "trukket", "ved en feil"])
def test_a_person_gets_letters_of_their_own_about_a_neighbours_appeal(life, ending):
    others = life.others
    case = others.decide(others.register("SAN"))
    others.post()
    own_case = others.call(AssignCase(case_id=appeal(others, case).case_id))
    if ending == "trukket":
        others.receive(WithdrawCase, own_case)
    else:
        command = RejectAppeal if ending == "avvist" else CancelRegistration
        others.call(command(case_id=own_case.case_id, reason="Grunnen"), "approver")

    arrival, outcome = (life.town.read(x) for x in others.unposted() if x.case_id == case.case_id)
    assert "En annen part har klaget" in arrival
    assert ending in outcome
    assert "Dere kan klage" not in outcome
    assert "Grunnen" not in outcome


def test_an_appeal_on_the_wrong_case_is_cancelled_and_not_withdrawn(life):
    life.approve()
    on = {"case_id": appeal(life.others, life.case).case_id}
    life.others.call(CancelRegistration(**on, reason="Feil sak"))

    case = life.others.reload(life.case)
    assert (case.status, case.appeal) == ("approved_with_conditions", None)
    assert life.town.entries()[-1].journal_type == "U"
    page = life.town.shown(f"/saker/{case.case_id}", "a")
    assert "registrert ved en feil" in page
    assert "trukket" not in page.lower()
    assert "Feil sak" not in page


def test_a_firm_reads_nothing_of_another_appeal_case_but_is_told_how_to_appeal_too(life):
    life.approve()
    on = {"case_id": appeal(life.others, life.case).case_id}
    life.others.call(AssignCase(**on))
    life.others.call(PrepareAppeal(**on, letter="Hemmelig brev", reason="Hemmelig vurdering"))

    assert "Hemmelig" not in str(life.call("a", GetCase(**life.on)))
    assert "Hemmelig vurdering" in life.town.shown(f"/saker/{on['case_id']}")
    assert "Vil dere også klage" in life.town.shown(f"/saker/{life.case.case_id}", "a")


def test_the_link_for_other_parties_excludes_the_owner_who_got_the_order(life):
    case = life.others.give_notice()
    life.others.order_repair(case.case_id)

    assert f"Klage fra en annen enn Pia {PRIVATE}" in life.town.shown(f"/saker/{case.case_id}")


def test_an_appeal_has_the_price_of_the_decided_cases_municipality(life):
    price = {"item": "case:KLAGE", "vat_percent": 0, "applies_from": days(0)}
    life.call("staff", AddPrice(**price, amount_ore=10_000))
    life.call("staff", AddPrice(**price, amount_ore=5_000, kommunenr="4601"))
    life.approve()
    overturn(life.others, appeal(life.others, life.case))

    lines = life.call("staff", GetInvoiceBasis(since=days(0), until=days(0))).items
    assert [(x.total_ore, x.kommunenr) for x in lines if x.item == "case:KLAGE"] == [
        (5_000, "4601")
    ]


def test_an_appeal_that_is_withdrawn_before_its_handling_is_free(life):
    life.call(
        "staff", AddPrice(item="case:KLAGE", amount_ore=100, vat_percent=0, applies_from=days(0))
    )
    life.approve()
    life.others.receive(WithdrawCase, appeal(life.others, life.case))

    lines = life.call("staff", GetInvoiceBasis(since=days(0), until=days(0))).items
    assert [x.item for x in lines] == ["case:SAN"]


def test_a_settled_appeal_is_not_shown_as_lying_with_the_appeal_body(life):
    life.approve()
    life.appeal()
    life.forward_appeal()
    life.settle_appeal(UpholdDecision)

    page = life.town.shown(f"/saker/{life.case.case_id}")
    assert "Ligger hos klageinstansen" not in page
    assert "Vedtaket står ved lag" in page


def test_after_a_successful_appeal_the_case_is_not_cancelled_nor_its_new_decision_appealed(life):
    others = life.others
    case = others.decide(others.register("SAN"))
    won = overturn(others, appeal(others, case))
    with pytest.raises(RemoteRefusal, match="ActionNotOpen"):
        others.call(CancelRegistration(case_id=case.case_id, reason="Dobbelt"))
    others.decide(others.reload(case), "refused")

    with pytest.raises(RemoteRefusal, match="NothingToAppeal"):
        others.call(ReopenCase(case_id=won.case_id, reason="Feil"), "approver")


@pytest.mark.parametrize(
    ("has_won", "is_settled", "status"),
    [
        (False, False, "appealed"),
        (True, False, "in_progress"),
        (True, True, "approved_with_conditions"),
    ],
)
def test_an_appeal_that_never_reached_its_decision_is_listed_and_linked(
    life, has_won, is_settled, status
):
    others = life.others
    life.approve()
    own_case = others.register("KLAGE", ago=0)
    if has_won:
        overturn(others, own_case)
    life.town.portal.sql(  # as release 0.4 left it
        "cases",
        """UPDATE "case" SET form = form || jsonb_build_object('followed_case',
        (SELECT number FROM "case" WHERE type = 'SAN')) WHERE type = 'KLAGE'""",
    )

    assert own_case.number in life.town.shown("/klager-uten-vedtak")
    assert "Klager som ikke er knyttet til vedtaket 1" in life.town.shown("/i-dag")
    others.call(LinkAppeal(case_id=own_case.case_id, settled_elsewhere=is_settled), "approver")
    assert others.reload(life.case).status == status
    assert life.call("staff", ListUnlinkedAppeals()).items == []


def test_another_partys_grounds_stay_on_their_case_and_reach_the_appeal_body(life):
    life.approve()
    own = life.others.register("KLAGE", 0, followed_case=life.case.number, reasons="Jeg er syk")
    life.others.call(AssignCase(case_id=own.case_id))
    life.others.call(
        PrepareAppeal(case_id=own.case_id, letter="Sendes videre", reason="Jeg er syk")
    )
    life.others.call(SendOnAppeal(case_id=own.case_id))
    life.others.call(UpholdDecision(case_id=own.case_id, reason="Jeg er syk"))

    shown = [
        life.call("a", GetCase(**life.on)),
        *map(life.town.read, life.others.entries(life.case, "a")),
    ]
    assert "Jeg er syk" not in str(shown)
    assert life.town.letter(own.case_id, "appeal").count("Jeg er syk") == 2
