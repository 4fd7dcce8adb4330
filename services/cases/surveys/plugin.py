"""The steps of a case after which its survey is compared again."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Change, Plugin
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.completion import (
    CompletionLetterOrdered,
    CompletionReported,
    DocumentationApproved,
    FileTakenBack,
    ItemDelivered,
)
from services.cases.contract.events.endings import CaseReopened
from services.cases.contract.types.objections import Objection
from services.cases.domain.transitions.base import IN_FORCE
from services.cases.surveys import store
from services.cases.surveys.comparison import refresh_comparison
from services.cases.surveys.explanations import list_deviations, survey_reasons
from services.cases.surveys.rules import has_approved_survey
from services.chassis.messages import Event
from services.documents.contract.events import DocumentAccepted, DocumentRejected

_NEW_FILES_OR_PERMIT = (
    *(ItemDelivered, FileTakenBack, DocumentAccepted, DocumentRejected),
    *(CompletionReported, CaseReopened),  # the case may have been decided again since the delivery
)


class Surveys(Plugin):
    """Keeps the comparison current, and objects while it is pending or shows differences."""

    objections_sql = """
        SELECT CASE WHEN differences IS NULL THEN 'survey_pending' ELSE 'survey_differs' END,
            fingerprint, '', NULL, '', differences, 0
        FROM survey_comparison
        WHERE case_id = c.id AND differences IS DISTINCT FROM '[]'
            AND c.status <> ALL(%(being_handled)s)
    """

    def on_transition(self, case: LockedCase, change: Change) -> None:
        row = case.row
        followed = row.form.get(case.type.case_field)
        if followed and (change.before in IN_FORCE) != (row.status in IN_FORCE):
            # This case may be a revision of the other's permit.
            store.schedule_refresh(case.work, row.utility, followed)

    def on_event(self, case: LockedCase, event: Event) -> None:
        if isinstance(event, _NEW_FILES_OR_PERMIT) and case.row.status in IN_FORCE:
            refresh_comparison(case)

    def event_fields(self, case: GuardedCase, event: type[CaseEvent]) -> dict[str, Any]:
        if event is DocumentationApproved:
            return {"has_as_built": has_approved_survey(case.after_approval.checklist())}
        if event is CompletionLetterOrdered:
            return {"deviations": list_deviations(case)}
        return {}

    def objections(self, case: GuardedCase, found: list[Objection]) -> list[Objection]:
        return [
            each.model_copy(update={"text": survey_reasons(case)}) if each.aspects else each
            for each in found
        ]
