"""Who else has a case open, and the other cases on its property."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations.context import ListCasesOnProperty, ReportPresence
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.overview import MarkCaseSeen
from services.cases.contract.operations.reading import ListCases
from services.chassis.messages import Actor
from tests.storage.cases.colleagues import hire
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import CASEWORKER, ELSEWHERE, FIRM, OTHER_STAFF


def plot(gnr: int, bnr: int, **more: Any) -> dict[str, Any]:
    return {"kommunenr": "4601", "gnr": gnr, "bnr": bnr, "address": "Storgata 1", **more}


def others(driver: Driver, case_id: str, actor: Actor, *, present: bool = True) -> list[str]:
    found = driver.request(ReportPresence(case_id=case_id, present=present), actor)
    return [person.name for person in found.items]


def test_presence_is_per_case_and_ends_on_leaving_or_after_a_minute(driver: Driver) -> None:
    siri, geir = hire(driver, "Siri Sak"), hire(driver, "Geir Berg")
    case, another = driver.submitted().case_id, driver.submitted().case_id
    assert others(driver, case, siri) == []
    assert others(driver, another, geir) == []
    assert others(driver, case, geir) == ["Siri Sak"]
    driver.later(seconds=45)
    assert others(driver, case, geir) == ["Siri Sak"]
    driver.later(seconds=16)
    assert others(driver, case, geir) == []
    assert others(driver, case, siri) == ["Geir Berg"]
    others(driver, case, geir, present=False)
    assert others(driver, case, siri) == []
    assert driver.refused(ReportPresence(case_id=case), OTHER_STAFF).code == "CaseNotFound"


def test_presence_does_not_mark_changes_as_seen(driver: Driver) -> None:
    case = driver.assigned().case_id
    driver.request(MarkCaseSeen(case_id=case), CASEWORKER)
    driver.later(seconds=5)
    driver.request(SendMessage(case_id=case, text="Nytt"), FIRM)
    driver.later(seconds=5)
    others(driver, case, CASEWORKER)
    assert [row.news for row in driver.request(ListCases(), CASEWORKER).items] == [True]


def test_cases_on_any_of_the_plots_are_listed_newest_first(driver: Driver) -> None:
    section = driver.submitted(properties=[plot(16, 12, snr=3)])
    driver.later(minutes=1)
    second = driver.submitted(properties=[plot(1, 1), plot(7, 7)])
    for similar in (plot(16, 123), plot(116, 12), plot(16, 12, kommunenr="4602")):
        driver.submitted(properties=[similar])
    driver.submitted(properties=[plot(9, 9)], description="Nabo til 4601-16/12 i nord")
    driver.filled(driver.draft(), properties=[plot(16, 12)])
    driver.submitted(actor=ELSEWHERE, properties=[plot(16, 12)])
    case = driver.submitted(properties=[plot(16, 12), plot(7, 7)]).case_id

    found = driver.request(ListCasesOnProperty(case_id=case), CASEWORKER)
    assert [row.case_id for row in found.items] == [second.case_id, section.case_id]
    first = driver.request(ListCasesOnProperty(case_id=case, limit=1), CASEWORKER)
    assert ([row.case_id for row in first.items], first.total) == ([second.case_id], 2)
    assert driver.refused(ListCasesOnProperty(case_id=case), OTHER_STAFF).code == "CaseNotFound"
