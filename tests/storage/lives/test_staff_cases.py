"""Applications on paper and repair orders, across the services."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.endings import CloseCase, ReportStart
from services.cases.contract.operations.feed import ReadFeed
from services.cases.contract.operations.parties import TransferCase
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.domain.deadlines import local_day
from services.documents.contract.operations import ListDocuments
from tests.storage.lives.model import PRIVATE
from tests.storage.lives.other_cases import PLACE, days
from tests.storage.lives.town import ORGNRS


def test_a_paper_application_is_registered_decided_and_archived_without_a_firm(life, reader):
    others, town = life.others, life.town
    case = others.register("SAN", ago=7)
    assert local_day(case.received_at) == days(-7)
    assert case.expected_by == life.case.expected_by - timedelta(days=7)
    others.decide(case)
    others.call(CloseCase(case_id=case.case_id, sure=True))
    life._hand_over()

    for kind in ("receipt", "decision"):
        letter = town.letter(case.case_id, kind)
        assert "Postboks 7" in letter
        assert not re.search("Entreprenørportalen|Org.nr|Uten foretak", letter)
    states = town.portal.sql("documents", "SELECT state, case_id FROM archive_entry")
    assert [x for x, of in states if of == case.case_id] == ["filed"] * 4
    assert f"<korrespondansepartNavn>Pia {PRIVATE}<" in life.archived
    assert not {x for x in town.portal.tables_with(PRIVATE) if x.endswith(".audit")}
    assert PRIVATE in town.get("staff", f"/saker/{case.case_id}").text
    assert case.number in town.get("public", "/offentlig-journal").text
    for who in ("a", "public"):
        reader.read_all(life.model, life.ids | {"case_id": [case.case_id]}, who)


def test_a_firm_is_attached_later(life):
    on = {"case_id": life.others.decide(life.others.register("SAN")).case_id}
    life.others.call(TransferCase(**on, orgnr=ORGNRS["b"], reason="Valgt av eier"))

    assert "case.access_ended" not in [x.type for x in life.call("staff", ReadFeed()).items]
    assert ("case_attached",) in life.town.portal.sql("notify", "SELECT message FROM delivery")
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
        life.others.wait(count, "queue_overdue_repairs")
        queued.append(is_queued())
    others.order_repair(case.case_id, sure=False)
    assert "Tett røret" in life.town.get("public", f"/eier/{life.links(case.case_id)[1]}").text
    for count in (40, 1):
        life.others.wait(count, "queue_overdue_repairs")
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
