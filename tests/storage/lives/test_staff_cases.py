"""Applications on paper, repair orders and deemed grants, across the services."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.endings import CloseCase, ExtendCase, ReportStart
from services.cases.contract.operations.feed import ReadFeed
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.parties import TransferCase
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.domain.deadlines import local_day
from services.chassis import clock
from services.chassis.norway import end_of_day
from services.documents.contract.operations import ListDocuments
from tests.storage.lives.model import PRIVATE
from tests.storage.lives.other_cases import PLACE, days
from tests.storage.lives.town import ORGNRS


def wait(life, count, sweep):
    life.town.portal.set_clock(clock.now() + timedelta(days=count))
    life.town.portal.sweep(sweep)


def decide(others, case):
    on = {"case_id": case.case_id}
    others.call(AssignCase(**on))
    others.call(ProposeDecision(**on, outcome="approved", text="I orden"))
    return others.call(DecideCase(**on), "approver")


def test_a_paper_application_is_registered_decided_and_archived_without_a_firm(life, reader):
    others, town = life.others, life.town
    case = others.register("SAN", ago=7)
    assert local_day(case.received_at) == days(-7)
    assert case.expected_by == life.case.expected_by - timedelta(days=7)
    decide(others, case)
    others.call(CloseCase(case_id=case.case_id, sure=True))
    life._hand_over()

    for kind in ("receipt", "decision"):
        letter = town.letter(case.case_id, kind)
        assert "Postboks 7" in letter
        assert not re.search("Entreprenørportalen|Org.nr|Uten foretak", letter)
    states = town.portal.sql("documents", "SELECT state, case_id FROM archive_entry")
    assert [x for x, of in states if of == case.case_id] == ["filed"] * 3
    assert f"<korrespondansepartNavn>Pia {PRIVATE}<" in life.archived
    assert not {x for x in town.portal.tables_with(PRIVATE) if x.endswith(".audit")}
    assert PRIVATE in town.get("staff", f"/saker/{case.case_id}").text
    assert case.number in town.get("public", "/offentlig-journal").text
    for who in ("a", "public"):
        reader.read_all(life.model, life.ids | {"case_id": [case.case_id]}, who)


def test_a_firm_is_attached_later(life):
    on = {"case_id": decide(life.others, life.others.register("SAN")).case_id}
    life.others.call(TransferCase(**on, orgnr=ORGNRS["b"], reason="Valgt av eier"))

    assert "case.access_ended" not in [x.type for x in life.call("staff", ReadFeed()).items]
    assert "decision" in [x.letter for x in life.call("b", ListDocuments(**on)).items]
    assert life.call("b", ReportStart(**on)).status == "under_construction"
    assert PRIVATE not in life.town.get("public", "/offentlig-journal").text


@pytest.mark.parametrize(
    "given", [{"ago": -1}, {"ago": 400}, {"properties": []}, {"colour": "red"}]
)
def test_an_impossible_registration_is_refused(life, given):
    with pytest.raises(RemoteRefusal, match="Invalid"):
        life.others.register(**given)


def test_a_repair_order_enters_the_queue_at_each_deadline(life):
    others = life.others
    case = others.give_notice(email="pia@liv.example")

    def is_queued():
        found = life.call("staff", ListCases(waiting_on="utility")).items
        return case.case_id in [each.case_id for each in found]

    assert "forvaltningsloven § 16" in life.town.letter(case.case_id, "advance_notice")
    with pytest.raises(RemoteRefusal, match="InvalidRequest"):
        others.order_repair(case.case_id, sure=False)
    queued = []
    for count in (21, 1):
        wait(life, count, "queue_overdue_repairs")
        queued.append(is_queued())
    others.order_repair(case.case_id, sure=False)
    assert "Tett røret" in life.town.get("public", f"/eier/{life.links(case.case_id)[1]}").text
    for count in (40, 1):
        wait(life, count, "queue_overdue_repairs")
        queued.append(is_queued())
    others.report_repair(case.case_id)
    queued.append(is_queued())
    others.undo_repair(case.case_id)
    assert [*queued, is_queued()] == [False, True, False, True, False, True]
    assert life.town.portal.sweep("repair_handling_rounds") == 0


@pytest.mark.parametrize(
    ("answers", "status"),
    [
        ({}, "closed"),
        ({"order_number": "vet ikke", "order_kind": "leak"}, "closed"),
        ({"order_number": "vet ikke", "order_kind": "meter"}, "in_progress"),
        ({"order_number": "VA-2020-000999", "order_kind": "leak"}, "in_progress"),
        ({"properties": [PLACE | {"bnr": 124}]}, "in_progress"),
    ],
)
def test_only_the_matching_notice_closes_an_order(life, answers, status):
    case_id = life.others.give_notice().case_id
    life.others.order_repair(case_id)
    life.others.report_repair(case_id, **answers)

    assert life.call("staff", GetCase(case_id=case_id)).status == status
    assert "Klagefristen er 3 uker" in life.town.letter(case_id, "repair_order")


@pytest.mark.parametrize("code", ["UTSL", "PASL-OLJE"])
def test_staff_are_warned_twice_before_a_deemed_grant_and_once_after(life, code):
    case = life.others.register(code, ago=20)
    assert (
        "kan tillatelsen regnes for gitt" in life.town.get("staff", f"/saker/{case.case_id}").text
    )
    sent = "SELECT message FROM delivery WHERE message ~ '^deemed' ORDER BY created_at"
    counts = []
    for count in (8, 1, 1, 8, 4, 1, 9):  # 28, 29, 30, 38, 42, 43 and 52 days after receipt
        wait(life, count, "warn_of_deemed_grants")
        counts.append(len(life.town.portal.sql("notify", sent)))

    assert counts == [0, 1, 1, 2, 2, 3, 3]
    assert life.town.portal.sql("notify", sent)[-1] == ("deemed_grant_passed",)
    assert decide(life.others, case).deemed_grant is None


def test_an_extension_in_time_postpones_a_deemed_grant(life):
    case = life.others.register("UTSL", ago=40)
    extension = ExtendCase(case_id=case.case_id, until=days(14), reason="Brukerkonflikt", sure=True)

    assert life.others.call(extension).deemed_grant.at == end_of_day(days(14))
