"""The steps of a case at which its owner is asked or notified."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Change, Plugin, RuleVerdict
from services.cases.contract.events.firms_on_case import FirmChangedOnCase
from services.cases.domain.owner import Owner
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.owners import links
from services.chassis.messages import Event
from services.documents.contract.events import LetterIssued


class Owners(Plugin):
    """Expects the owner's confirmation, and sends the owner a link to each letter."""

    objections_sql = """
        SELECT 'owner_' || (c.owner ->> 'state'), c.owner ->> 'answers', '',
            (c.owner ->> 'answered_at')::timestamptz, c.owner ->> 'reason', NULL
        WHERE c.owner ->> 'state' IN ('waiting', 'objected') AND c.status = ANY(%(being_handled)s)
    """

    def on_transition(self, case: LockedCase, change: Change) -> None:
        if change.action == "submit":
            links.expect_confirmation(case)

    def on_form_changed(self, case: LockedCase, before: dict[str, Any]) -> None:
        row = case.row
        if row.owner and not row.addressee and _subject(case, before) != _subject(case, row.form):
            row.owner = Owner()

    def on_event(self, case: LockedCase, event: Event) -> None:
        row = case.row
        if isinstance(event, LetterIssued) and event.letter in links.ANNOUNCED_LETTERS:
            links.announce_letter(case)
        is_transfer = isinstance(event, FirmChangedOnCase) and row.status in BEING_HANDLED
        if is_transfer and row.owner and row.owner.state != "objected":
            row.owner = Owner()

    def view_fields(self, case: GuardedCase) -> dict[str, Any]:
        return {"owner": case.row.owner and case.row.owner.view(for_firm=case.by_firm)}

    def rule_verdict(self, case: GuardedCase) -> RuleVerdict:
        state = case.row.owner.state if case.row.owner else "confirmed"
        return "allow" if state == "confirmed" else "wait" if state == "waiting" else "refuse"


def _subject(case: GuardedCase, form: dict[str, Any]) -> tuple[str, list[str]]:
    client = case.type.client(form)
    return client.name if client else "", [each.key for each in case.type.properties(form)]
