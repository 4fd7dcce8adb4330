"""Timeline entries when the utility adds a document, hides it from firms or unhides it."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.overview import MarkCaseSeen
from services.cases.contract.operations.reading import GetTimeline, ListCases
from services.cases.contract.types.case import CaseView
from services.cases.store import cases
from services.chassis.messages import Actor
from services.documents.contract.events import (
    DecisionUnopened,
    DocumentAccepted,
    DocumentPublished,
    DocumentShielded,
    LetterIssued,
    ShieldingLifted,
)
from tests.storage.cases.driver import Driver
from tests.storage.cases.feed.test_feed import end_of, read
from tests.storage.cases.people import CASEWORKER, FIRM

FILE = {"filename": "kvikksølvfunnet.pdf", "kind": "ANNET"}


def published(case: CaseView) -> DocumentPublished:
    return DocumentPublished(case_id=case.case_id, document_id="rapport", **FILE)


def letter(case: CaseView) -> LetterIssued:
    fields = {"letter": "statement", "title": "Uttalelse om kvikksølvfunnet", "journal_number": 4}
    return LetterIssued.model_validate(
        {"case_id": case.case_id, "document_id": "brev", **FILE, **fields}
    )


def shielded(case: CaseView, document_id: str, revision: int = 1) -> DocumentShielded:
    return DocumentShielded(
        case_id=case.case_id,
        document_id=document_id,
        **FILE,
        revision=revision,
        media_type="application/pdf",
        basis="PERSONLIGE_FORHOLD",
        reason="Naboens helse",
    )


def lifted(case: CaseView, document_id: str, revision: int = 2) -> ShieldingLifted:
    return ShieldingLifted(
        case_id=case.case_id,
        document_id=document_id,
        **FILE,
        revision=revision,
        media_type="application/pdf",
        why="lifted",
        reason="Samtykke",
    )


def put_in(driver: Driver, case: CaseView, actor: Actor) -> list[str]:
    """Return the ids of the documents that the actor's timeline mentions."""
    entries = driver.request(GetTimeline(case_id=case.case_id), actor).items
    named = [str(entry.facts.get("document_id", "")) for entry in entries]
    return [document_id for document_id in named if document_id]


def test_added_document_is_on_the_timeline_once_and_unread_for_the_firm(driver: Driver) -> None:
    case = driver.assigned()
    driver.request(MarkCaseSeen(case_id=case.case_id), FIRM)
    driver.later(minutes=1)
    driver.consume(published(case))
    driver.consume(published(case))
    assert put_in(driver, case, FIRM) == put_in(driver, case, CASEWORKER) == ["rapport"]
    [row] = driver.request(ListCases(), FIRM).items
    assert row.news
    [reported] = driver.published("document_put_in")
    assert reported["document_id"] == "rapport"
    assert "filename" not in reported


def test_shielded_document_is_absent_from_the_firms_timeline(driver: Driver) -> None:
    case = driver.assigned()
    for event in (published(case), letter(case), shielded(case, "rapport"), shielded(case, "brev")):
        driver.consume(event)
    assert put_in(driver, case, CASEWORKER) == ["rapport", "brev"]
    assert put_in(driver, case, FIRM) == []
    assert "kvikksølv" not in str(driver.request(GetTimeline(case_id=case.case_id), FIRM))
    driver.consume(lifted(case, "brev"))
    assert put_in(driver, case, FIRM) == ["brev"]
    assert len(driver.published("shielding_changed")) == 3


def test_without_the_filter_the_timeline_would_expose_the_title(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = driver.assigned()
    driver.consume(letter(case))
    driver.consume(shielded(case, "brev"))
    monkeypatch.setattr(cases, "list_history_for_firm", cases.list_history)
    assert "kvikksølv" in str(driver.request(GetTimeline(case_id=case.case_id), FIRM))


def test_an_older_change_never_overwrites_a_newer(driver: Driver) -> None:
    case = driver.assigned()
    accepted = DocumentAccepted(
        case_id=case.case_id,
        document_id="rapport",
        **FILE,
        media_type="application/pdf",
        size=9,
        sha256="",
    )
    for event in (lifted(case, "rapport", 2), shielded(case, "rapport", 1), published(case)):
        driver.consume(event)
    assert put_in(driver, case, FIRM) == ["rapport"]
    for event in (shielded(case, "rapport", 3), lifted(case, "rapport", 2), accepted):
        driver.consume(event)
    assert put_in(driver, case, FIRM) == []


def test_unopened_decision_is_published_with_the_cases_firm(driver: Driver) -> None:
    case = driver.assigned()
    driver.consume(
        DecisionUnopened(case_id=case.case_id, document_id="brev", issued_at=case.created_at)
    )
    [reminded] = driver.published("decision_reminded")
    assert (reminded["number"], reminded["firm"]["firm_id"]) == (case.number, FIRM.firm_id)


def test_a_shielded_document_is_absent_from_the_firms_feed(driver: Driver) -> None:
    case = driver.assigned()
    driver.consume(shielded(case, "brev"))
    cursor = end_of(driver, FIRM)
    driver.consume(letter(case))
    assert read(driver, FIRM, cursor) == []
    driver.consume(published(case))
    assert len(read(driver, FIRM, cursor)) == 1
