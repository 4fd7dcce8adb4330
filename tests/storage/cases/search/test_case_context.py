"""Who else has a case open, and the other cases on its property."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations.context import ListCasesOnProperty, ReportPresence
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.overview import MarkCaseSeen
from services.cases.contract.operations.reading import ListCases
from services.chassis.messages import Actor
from tests.storage.cases.colleagues import hire
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import CASEWORKER, ELSEWHERE, FIRM, OTHER_STAFF


def plot(gnr: int, bnr: int, **more: Any) -> dict[str, Any]:
    return {"kommunenr": "4601", "gnr": gnr, "bnr": bnr, "address": "Storgata 1", **more}


def others(desk: Desk, case_id: str, actor: Actor, *, present: bool = True) -> list[str]:
    found = desk.ask(ReportPresence(case_id=case_id, present=present), actor)
    return [person.name for person in found.items]


def test_presence_is_per_case_and_ends_on_leaving_or_after_a_minute(desk: Desk) -> None:
    siri, geir = hire(desk, "Siri Sak"), hire(desk, "Geir Berg")
    case, another = desk.submitted().case_id, desk.submitted().case_id
    assert others(desk, case, siri) == []
    assert others(desk, another, geir) == []
    assert others(desk, case, geir) == ["Siri Sak"]
    desk.later(seconds=45)
    assert others(desk, case, geir) == ["Siri Sak"]
    desk.later(seconds=16)
    assert others(desk, case, geir) == []
    assert others(desk, case, siri) == ["Geir Berg"]
    others(desk, case, geir, present=False)
    assert others(desk, case, siri) == []
    assert desk.refused(ReportPresence(case_id=case), OTHER_STAFF).code == "CaseNotFound"


def test_presence_does_not_mark_changes_as_seen(desk: Desk) -> None:
    case = desk.assigned().case_id
    desk.ask(MarkCaseSeen(case_id=case), CASEWORKER)
    desk.later(seconds=5)
    desk.ask(SendMessage(case_id=case, text="Nytt"), FIRM)
    desk.later(seconds=5)
    others(desk, case, CASEWORKER)
    assert [row.news for row in desk.ask(ListCases(), CASEWORKER).items] == [True]


def test_cases_on_any_of_the_plots_are_listed_newest_first(desk: Desk) -> None:
    section = desk.submitted(properties=[plot(16, 12, snr=3)])
    desk.later(minutes=1)
    second = desk.submitted(properties=[plot(1, 1), plot(7, 7)])
    for similar in (plot(16, 123), plot(116, 12), plot(16, 12, kommunenr="4602")):
        desk.submitted(properties=[similar])
    desk.submitted(properties=[plot(9, 9)], description="Nabo til 4601-16/12 i nord")
    desk.filled(desk.draft(), properties=[plot(16, 12)])
    desk.submitted(actor=ELSEWHERE, properties=[plot(16, 12)])
    case = desk.submitted(properties=[plot(16, 12), plot(7, 7)]).case_id

    found = desk.ask(ListCasesOnProperty(case_id=case), CASEWORKER)
    assert [row.case_id for row in found.items] == [second.case_id, section.case_id]
    first = desk.ask(ListCasesOnProperty(case_id=case, limit=1), CASEWORKER)
    assert ([row.case_id for row in first.items], first.total) == ([second.case_id], 2)
    assert desk.refused(ListCasesOnProperty(case_id=case), OTHER_STAFF).code == "CaseNotFound"
