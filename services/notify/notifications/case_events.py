"""The notifications that each case event causes, and their recipients."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

from services.cases.contract.events import (
    appeals,
    decisions,
    deficiencies,
    dialogue,
    drafts,
    endings,
    exemptions,
    firms_on_case,
    life,
    waiting,
)
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.parties import NO_FIRM, PersonRef
from services.chassis.db.work import Work
from services.chassis.i18n import Language, last_day, show_date, show_datetime, show_deadline
from services.notify.delivery import enqueue, links
from services.notify.delivery.messages import case_values
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.store import preferences
from services.notify.directory import store as contacts
from services.notify.directory.store import Recipient

E = TypeVar("E", bound=CaseEvent)


@dataclass(frozen=True)
class Notification(Generic[E]):
    """A rule that maps a case event to a message and its recipients."""

    event: type[E]
    message: str
    to: Callable[[Work, E], Sequence[Recipient]]
    values: Callable[[E, Language], Words] = lambda _event, _language: {}
    """Returns the template values beyond those common to all case messages."""
    when: Callable[[E], bool] = lambda _event: True
    while_status: Callable[[E], str] | None = None
    """Returns the status that the case must still have at send time, so stale reminders are
    dropped.
    """


def contact(work: Work, event: CaseEvent) -> Sequence[Recipient]:
    """Return the case's contact person, or else the firm."""
    contact = event.contact.person_id if event.contact else None
    return enqueue.contact_or_firm(work, contact, event.firm.firm_id)


def firm(work: Work, event: CaseEvent) -> Sequence[Recipient]:
    """Return the case's contact person and the firm's own address."""
    contact = event.contact.person_id if event.contact else None
    return enqueue.contact_and_firm(work, contact, event.firm.firm_id)


def caseworker(work: Work, event: CaseEvent) -> Sequence[Recipient]:
    """Return the case's caseworker or, if it has none, the caseworkers who want new work."""
    if event.caseworker:
        return enqueue.active_person(work, event.caseworker.person_id)
    return _wanting_new_work(work, event)


def _wanting_new_work(work: Work, event: CaseEvent) -> Sequence[Recipient]:
    """Return the caseworkers who get a mail about new work, unless staff registered it."""
    if event.registered:
        return []
    return preferences.wanting_new_work(work.session, work.actor.utility, "caseworker")


def recipients_of_new_case(work: Work, event: CaseEvent) -> dict[object, Sequence[Recipient]]:
    """Return what the recipient functions of `CaseReceived` would, with one query for both."""
    person_id, firm_id = event.contact.person_id if event.contact else None, event.firm.firm_id
    own, staff = preferences.of_new_case(work.session, work.actor.utility, person_id, firm_id)
    active = [each for each in own if each.active]
    return {_wanting_new_work: staff, **({contact: active[:1]} if active else {})}


def _name(person: PersonRef | None) -> str:
    return person.name if person else ""


def _approvers(work: Work, event: decisions.DecisionProposed) -> Sequence[Recipient]:
    """Return the approvers other than the proposer, omitting absent ones unless all are absent."""
    if event.proposed_by is None:
        return []
    found = contacts.staff_with(work.session, work.actor.utility, ["approver"])
    others = [each for each in found if each.person_id != event.proposed_by.person_id]
    return [each for each in others if each.person_id not in event.away] or others


def _author(work: Work, event: decisions.ProposalDeclined) -> Sequence[Recipient]:
    """Return the proposal's author, or the caseworker if the author has left."""
    if event.declined_by is None:
        return []
    author = event.proposed_by.person_id if event.proposed_by else None
    return enqueue.active_person(work, author) or caseworker(work, event)


def _former_caseworker(work: Work, event: life.CaseAssigned) -> Sequence[Recipient]:
    return enqueue.active_person(work, event.former.person_id if event.former else None)


def _is_taken(event: life.CaseAssigned) -> bool:
    """Return whether someone else took the case from its caseworker, outside a bulk handover."""
    knows = {each.person_id for each in (event.assigned_by, event.caseworker) if each}
    alone = event.assigned_by and not event.with_others
    return bool(alone and event.former and event.former.person_id not in knows)


def _is_given(event: life.CaseAssigned) -> bool:
    """Return whether someone else gave the case to a new caseworker, outside a bulk handover."""
    knows = {each.person_id for each in (event.assigned_by, event.former) if each}
    alone = event.assigned_by and not event.with_others
    return bool(alone and event.caseworker and event.caseworker.person_id not in knows)


def _firm_address(work: Work, firm_id: str) -> Sequence[Recipient]:
    """Return the firm's own address, for a firm that has no contact person on the case."""
    return enqueue.known_firm(work, firm_id)


def _former_firm(work: Work, event: firms_on_case.FirmChangedOnCase) -> Sequence[Recipient]:
    """Return the firm that the case was taken from, and its contact person."""
    contact = event.former_contact.person_id if event.former_contact else None
    return enqueue.contact_and_firm(work, contact, event.former.firm_id)


STAFF = (caseworker, _wanting_new_work, _former_caseworker, _approvers, _author)
"""The recipient functions for staff, whose links lead to the operator portal."""
_UNANSWERED = "information_requested"
NOTIFICATIONS = (
    Notification(life.CaseReceived, "case_received", contact, case_values.received_and_expected),
    Notification(  # staff have registered a person's case themselves
        life.CaseReceived, "case_arrived", _wanting_new_work, when=lambda event: not event.addressee
    ),
    Notification(
        life.CaseAssigned,
        "caseworker_replaced",
        _former_caseworker,
        case_values.new_caseworker,
        when=_is_taken,
    ),
    Notification(
        life.CaseAssigned,
        "caseworker_chosen",
        caseworker,
        lambda event, _language: {"by": event.assigned_by.name if event.assigned_by else ""},
        when=_is_given,
    ),
    Notification(  # withdrawing a draft, which has no number, notifies no one
        life.CaseWithdrawn, "case_withdrawn", contact, when=lambda event: event.number is not None
    ),
    Notification(
        life.CaseWithdrawn,
        "case_withdrawn",
        caseworker,
        when=lambda event: event.number is not None and not event.cancelled,
    ),
    Notification(
        deficiencies.InformationRequested,
        "information_requested",
        firm,
        case_values.deficiency_letter,
    ),
    Notification(deficiencies.LetterExtended, "letter_extended", firm, case_values.extension),
    Notification(deficiencies.ItemsWaived, "items_waived", firm, case_values.waived),
    Notification(
        deficiencies.AnswerDateSet,
        "answer_date_set",
        firm,
        lambda event, language: {"reason": event.reason, **case_values.due(event, language)},
    ),
    Notification(
        deficiencies.SupplementSent, "supplement_sent", caseworker, case_values.supplement
    ),
    Notification(life.CaseFollowed, "supplement_sent", caseworker, case_values.following),
    Notification(deficiencies.SupplementAccepted, "supplement_accepted", contact),
    Notification(
        waiting.LetterReminded,
        "letter_reminder",
        firm,
        case_values.due,
        when=lambda event: event.when == "before",
        while_status=lambda _: _UNANSWERED,
    ),
    Notification(
        waiting.LetterReminded,
        "letter_overdue",
        firm,
        lambda event, language: {
            "closes": show_deadline(event.closes_after or event.due_at, language),
            **case_values.due(event, language),
        },
        when=lambda event: event.when == "overdue",
        while_status=lambda _: _UNANSWERED,
    ),
    Notification(
        exemptions.FreezeComesUp,
        "freeze_comes_up",
        firm,
        lambda event, language: {
            "starts": show_datetime(event.starts_at, language),
            "ends": show_datetime(event.ends_at, language),
            **case_values.due(event, language),
        },
        while_status=lambda _: _UNANSWERED,
    ),
    Notification(
        decisions.DecisionProposed,
        "decision_proposed",
        _approvers,
        lambda event, language: {
            "by": _name(event.proposed_by),
            "outcome": word(f"outcome.{event.outcome}", language),
        },
        when=lambda event: not event.may_decide_alone,
        while_status=lambda event: event.status,
    ),
    Notification(
        decisions.ProposalDeclined,
        "proposal_declined",
        _author,
        lambda event, _language: {"by": _name(event.declined_by), "reason": event.reason},
    ),
    Notification(decisions.DecisionRecorded, "decision_recorded", firm, case_values.decision),
    Notification(decisions.DecisionCorrected, "decision_corrected", firm, case_values.correction),
    Notification(
        decisions.DecisionReminded,
        "decision_reminder",
        firm,
        lambda event, language: {"day": show_date(event.issued_at, language)},
    ),
    Notification(decisions.StatementGiven, "statement_given", firm),
    Notification(appeals.CaseAppealed, "case_appealed", firm, case_values.appeal),
    Notification(appeals.CaseAppealed, "case_appealed", caseworker, case_values.appeal),
    Notification(
        appeals.AppealHandled,
        "appeal_handled",
        firm,
        lambda event, language: {
            "step": word(f"appeal_step.{event.step}", language),
            "reason": event.reason,
        },
    ),
    Notification(waiting.InterimAnswerGiven, "interim_answer", firm, case_values.interim_answer),
    Notification(
        waiting.CaseExtended,
        "case_extended",
        firm,
        lambda event, language: {
            "expected": show_date(last_day(event.expected_by), language),
            "reason": event.reason,
        },
    ),
    Notification(
        waiting.LapseWarned,
        "lapse_warning",
        firm,
        lambda event, language: {"day": show_deadline(event.lapses_at, language)},
        while_status=lambda event: event.status,
    ),
    Notification(waiting.CaseLapsed, "case_lapsed", firm),
    Notification(
        drafts.DraftExpiring,
        "draft_expiring",
        firm,
        lambda event, language: {"day": show_date(event.expires_at, language)},
        while_status=lambda _: "draft",
    ),
    Notification(endings.CaseClosed, "case_closed", firm, case_values.closing),
    Notification(endings.CaseClosedUnanswered, "case_closed_unanswered", firm, case_values.reason),
    Notification(endings.CaseReopened, "case_reopened", firm, case_values.reopened),
    Notification(
        dialogue.MessagesWaiting,
        "messages_for_firm",
        contact,
        when=lambda event: event.to == "firm",
    ),
    Notification(
        dialogue.MessagesWaiting,
        "messages_for_caseworker",
        caseworker,
        when=lambda event: event.to != "firm",
    ),
    Notification(
        firms_on_case.PartyInvited,
        "party_invited",
        lambda work, event: _firm_address(work, event.party.firm_id),
        lambda _event, _language: {"link": links.contractor("/saker/invitasjoner")},
    ),
    Notification(firms_on_case.PartyAnswered, "party_answered", contact, case_values.party_answer),
    Notification(
        firms_on_case.PartyEnded,
        "party_ended",
        lambda work, event: _firm_address(work, event.party.firm_id),
    ),
    Notification(
        firms_on_case.FirmChangedOnCase,
        "case_given_away",
        _former_firm,
        case_values.reason,
    ),
    Notification(
        firms_on_case.FirmChangedOnCase,
        "case_taken_over",
        lambda work, event: _firm_address(work, event.firm.firm_id),
        lambda event, _language: {"former": event.former.name, "reason": event.reason},
        when=lambda event: event.former != NO_FIRM,
    ),
    Notification(
        firms_on_case.FirmChangedOnCase,
        "case_attached",
        lambda work, event: _firm_address(work, event.firm.firm_id),
        case_values.reason,
        when=lambda event: event.former == NO_FIRM,
    ),
    Notification(
        firms_on_case.NewApplicationNeeded,
        "new_application_to_begin",
        lambda work, event: _firm_address(work, event.taken_by.firm_id),
        lambda event, _language: {
            "former": event.firm.name,
            "reason": event.reason,
            "link": links.contractor(f"/saker/{event.new_case_id}"),
        },
    ),
    Notification(
        firms_on_case.NewApplicationNeeded,
        "new_application_elsewhere",
        lambda work, event: _firm_address(work, event.firm.firm_id),
        lambda event, _language: {"firm": event.taken_by.name, "reason": event.reason},
    ),
)
