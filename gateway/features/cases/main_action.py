"""Chooses the one action that the staff case page offers in its action bar."""

from __future__ import annotations

from dataclasses import dataclass

from gateway.features.cases.progress import has_work
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor


@dataclass(frozen=True)
class MainAction:
    """An action and the form that performs it."""

    name: str
    slug: str
    """The form's URL segment."""
    label: str
    """Text key of the button."""
    needs_input: bool = False
    """Whether the form must be opened and filled in first."""
    leads_on: bool = True
    """Whether the user is then finished with the case, and goes on to the next."""

    @property
    def decides_at_once(self) -> bool:
        """Whether one press answers or ends the case, without opening a form."""
        return self in (ACCEPT, TAKE_NOTE, DECIDE, APPROVE_DOCUMENTATION)


TAKE = MainAction("assign", "ta", "action.assign", leads_on=False)
ACCEPT = MainAction("accept_notice", "til-etterretning", "action.accept_notice")
TAKE_NOTE = MainAction("close", "avslutt", "life.take_note")
ACCEPT_REPLY = MainAction("accept_supplement", "godta", "action.accept_supplement", leads_on=False)
PROPOSE = MainAction("propose_decision", "foresla", "action.propose_decision", needs_input=True)
ANSWER = MainAction("answer_statement", "uttalelse", "action.answer_statement", needs_input=True)
DECIDE = MainAction("decide", "vedtak", "action.decide")
APPROVE_DOCUMENTATION = MainAction(
    "approve_documentation", "godkjenn-dokumentasjon", "action.approve_documentation"
)
PREPARE_APPEAL = MainAction(
    "prepare_appeal", "oversendelse", "action.prepare_appeal", needs_input=True, leads_on=False
)
SEND_ON_APPEAL = MainAction("send_on_appeal", "klageinstans", "action.send_on_appeal")

BY_STATUS = {
    "received": (ACCEPT, TAKE_NOTE, TAKE),
    "in_progress": (ACCEPT, TAKE_NOTE, PROPOSE, ANSWER),
    "supplemented": (ACCEPT_REPLY,),
    "awaiting_approval": (DECIDE,),
    "completion_reported": (APPROVE_DOCUMENTATION,),
}
"""The candidates in each status, in order of preference."""


def main_action(case: CaseView, actor: Actor) -> MainAction | None:
    """Return the usual next action that the actor may take, or None if there is none."""
    enabled = {action.name for action in case.actions if action.enabled}
    if case.caseworker and case.caseworker.person_id != actor.user_id:
        enabled.discard(TAKE.name)  # taking over a colleague's case is never suggested
    if case.case_class != "notice" or case.decision or has_work(case):
        enabled.discard(TAKE_NOTE.name)  # closing accepts only a notice that no work follows
    if case.awaits_document and not case.proposal:
        enabled -= {TAKE_NOTE.name, PROPOSE.name}
    if case.needs_decision:
        enabled.discard(ACCEPT.name)
    if case.proposal:
        enabled -= {ACCEPT.name, TAKE_NOTE.name}  # a returned proposal is revised
    is_prepared = case.appeal and case.appeal.prepared_at
    on_appeal = SEND_ON_APPEAL if is_prepared else PREPARE_APPEAL
    candidates = (*BY_STATUS.get(case.status, ()), on_appeal)
    return next((each for each in candidates if each.name in enabled), None)
