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
from tests.storage.cases.desk import Desk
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


def previewed(desk: Desk, case: CaseView, preview: Query[Any], actor: Actor = CASEWORKER) -> Event:
    """Return the previewed event, and assert that the preview has no side effects."""
    before, told = desk.look(case, actor), desk.told()
    event: Event = desk.ask(preview, actor)
    assert desk.look(case, actor) == before
    assert desk.told() == told
    return event


def test_deficiency_letter_preview_matches_the_sent_letter(desk: Desk) -> None:
    case = desk.assigned()
    move = RequestInformation(case_id=case.case_id, missing=[MissingItem(text="Hvor dypt?")])
    seen = previewed(desk, case, PreviewInformationRequest(move=move))
    for nobody, code in ((APPROVER, "RoleMissing"), (OTHER_STAFF, "CaseNotFound")):
        assert desk.refused(PreviewInformationRequest(move=move), nobody).code == code
    desk.ask(move, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(desk.told("information_requested")[0])
    assert desk.refused(PreviewInformationRequest(move=move), CASEWORKER).code == "ActionNotOpen"


def test_proposer_and_approver_can_preview_a_decision(desk: Desk) -> None:
    case = desk.assigned()
    terms = {"outcome": "approved_with_conditions", "conditions": ["Meld fra"], "text": "Vurdert"}
    propose = ProposeDecision(case_id=case.case_id, **terms)
    proposed = previewed(desk, case, PreviewProposal(move=propose)).model_dump(mode="json")
    assert proposed["decided_by"]["name"] == "", "nobody knows yet"
    empty = propose.model_copy(update={"conditions": []})
    assert desk.refused(PreviewProposal(move=empty), CASEWORKER).code == "ConditionsMissing"
    assert desk.refused(PreviewProposal(move=propose), ADMINISTRATOR).code == "RoleMissing"

    desk.ask(propose, CASEWORKER)
    decide = PreviewDecision(move=DecideCase(case_id=case.case_id))
    assert desk.refused(decide, CASEWORKER).code == "RoleMissing"
    seen = previewed(desk, case, decide, APPROVER).model_dump(mode="json")
    assert {name: seen[name] for name in terms} == {name: proposed[name] for name in terms} == terms
    desk.ask(decide.move, APPROVER)
    assert said(seen) == said(desk.told("decision_recorded")[0])


def test_statement_and_closing_letter_can_be_previewed(desk: Desk) -> None:
    case = desk.assigned("FORH")
    answer = AnswerStatement(case_id=case.case_id, text="Kan bygges.")
    seen = previewed(desk, case, PreviewStatement(move=answer))
    desk.ask(answer, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(desk.told("statement_given")[0])

    silent = desk.asked("Kart")
    close = CloseUnanswered(case_id=silent.case_id, reason="Kartet kom ikke")
    assert desk.refused(PreviewClosing(move=close), CASEWORKER).code == "ClosingNotAnnounced"
    assert silent.due_at is not None
    for passed in (timedelta(days=1), timedelta(days=30)):
        desk.at(silent.due_at + passed)
        desk.swept("remind_of_letters")
    seen = previewed(desk, silent, PreviewClosing(move=close))
    desk.ask(close, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(desk.told("case_closed_unanswered")[0])
    assert desk.look(silent, FIRM).status == "closed_unanswered"


def test_correction_and_letter_to_the_appeal_body_can_be_previewed(desk: Desk) -> None:
    case = desk.decided()
    mend = CorrectDecision(case_id=case.case_id, text="Vurdert på nytt", reason="Skrivefeil")
    seen = previewed(desk, case, PreviewCorrection(move=mend), APPROVER)
    desk.ask(mend, APPROVER)
    assert said(seen.model_dump(mode="json")) == said(desk.told("decision_corrected")[0])

    desk.ask(AppealDecision(case_id=case.case_id, text="Uenig"), FIRM)
    prepare = PrepareAppeal(case_id=case.case_id, letter="Til dere", reason="Vi står på det")
    seen = previewed(desk, case, PreviewAppealLetter(move=prepare))
    desk.ask(prepare, CASEWORKER)
    assert said(seen.model_dump(mode="json")) == said(desk.told("appeal_prepared")[0])
