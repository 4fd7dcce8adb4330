"""Letter previews follow the same rules as sending the letter."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from services.cases.contract.operations.appeals import (
    AppealDecision,
    PrepareAppeal,
    PreviewAppealLetter,
)
from services.cases.contract.operations.corrected_decisions import (
    CorrectDecision,
    PreviewCorrection,
)
from services.cases.contract.operations.decisions import (
    AnswerStatement,
    DecideCase,
    PreviewDecision,
    PreviewProposal,
    PreviewStatement,
    ProposeDecision,
)
from services.cases.contract.operations.deficiencies import (
    CloseUnanswered,
    PreviewClosing,
    PreviewInformationRequest,
    RequestInformation,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import MissingItem
from services.chassis.messages import Actor, Event, Query
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR, APPROVER, CASEWORKER, FIRM, OTHER_STAFF

IN_PASSING = (
    "decided_at",
    "given_at",
    "closed_at",
    "due_at",
    "asked_at",
    "corrected_at",
    "prepared_at",
)
"""Timestamp fields, which differ between a preview and the real action."""


def said(facts: dict[str, Any]) -> dict[str, Any]:
    """Return the event's fields without those that vary between runs."""
    items = [{**item, "item_id": ""} for item in facts.get("items", [])]
    kept = {name: value for name, value in facts.items() if name not in (*IN_PASSING, "told")}
    return {**kept, "items": items}


def previewed(
    driver: Driver, case: CaseView, preview: Query[Any], actor: Actor = CASEWORKER
) -> Event:
    """Return the previewed event, and assert that the preview has no side effects."""
    before, reported = driver.look(case, actor), driver.published()
    event: Event = driver.request(preview, actor)
    assert driver.look(case, actor) == before
    assert driver.published() == reported
    return event


def test_deficiency_letter_preview_matches_the_sent_letter(driver: Driver) -> None:
    case = driver.assigned()
    move = RequestInformation(case_id=case.case_id, missing=[MissingItem(text="Hvor dypt?")])
    seen = previewed(driver, case, PreviewInformationRequest(move=move))
    for nobody, code in ((APPROVER, "RoleMissing"), (OTHER_STAFF, "CaseNotFound")):
        assert driver.refused(PreviewInformationRequest(move=move), nobody).code == code
    driver.request(move, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(driver.published("information_requested")[0])
    assert driver.refused(PreviewInformationRequest(move=move), CASEWORKER).code == "ActionNotOpen"


def test_proposer_and_approver_can_preview_a_decision(driver: Driver) -> None:
    case = driver.assigned()
    terms = {"outcome": "approved_with_conditions", "conditions": ["Meld fra"], "text": "Vurdert"}
    propose = ProposeDecision(case_id=case.case_id, **terms)
    proposed = previewed(driver, case, PreviewProposal(move=propose)).model_dump(mode="json")
    assert proposed["decided_by"]["name"] == "", "nobody knows yet"
    empty = propose.model_copy(update={"conditions": []})
    assert driver.refused(PreviewProposal(move=empty), CASEWORKER).code == "ConditionsMissing"
    assert driver.refused(PreviewProposal(move=propose), ADMINISTRATOR).code == "RoleMissing"

    driver.request(propose, CASEWORKER)
    decide = PreviewDecision(move=DecideCase(case_id=case.case_id))
    assert driver.refused(decide, CASEWORKER).code == "RoleMissing"
    seen = previewed(driver, case, decide, APPROVER).model_dump(mode="json")
    assert {name: seen[name] for name in terms} == {name: proposed[name] for name in terms} == terms
    driver.request(decide.move, APPROVER)
    assert said(seen) == said(driver.published("decision_recorded")[0])


def test_statement_and_closing_letter_can_be_previewed(driver: Driver) -> None:
    case = driver.assigned("FORH")
    answer = AnswerStatement(case_id=case.case_id, text="Kan bygges.")
    seen = previewed(driver, case, PreviewStatement(move=answer))
    driver.request(answer, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(driver.published("statement_given")[0])

    silent = driver.asked("Kart")
    close = CloseUnanswered(case_id=silent.case_id, reason="Kartet kom ikke")
    assert driver.refused(PreviewClosing(move=close), CASEWORKER).code == "ClosingNotAnnounced"
    assert silent.due_at is not None
    for passed in (timedelta(days=1), timedelta(days=30)):
        driver.at(silent.due_at + passed)
        driver.run_task("remind_of_letters")
    seen = previewed(driver, silent, PreviewClosing(move=close))
    driver.request(close, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(driver.published("case_closed_unanswered")[0])
    assert driver.look(silent, FIRM).status == "closed_unanswered"


def test_correction_and_letter_to_the_appeal_body_can_be_previewed(driver: Driver) -> None:
    case = driver.decided()
    mend = CorrectDecision(case_id=case.case_id, text="Vurdert på nytt", reason="Skrivefeil")
    seen = previewed(driver, case, PreviewCorrection(move=mend), APPROVER)
    driver.request(mend, APPROVER)
    assert said(seen.model_dump(mode="json")) == said(driver.published("decision_corrected")[0])

    driver.request(AppealDecision(case_id=case.case_id, text="Uenig"), FIRM)
    prepare = PrepareAppeal(case_id=case.case_id, letter="Til dere", reason="Vi står på det")
    seen = previewed(driver, case, PreviewAppealLetter(move=prepare))
    driver.request(prepare, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(driver.published("appeal_prepared")[0])
