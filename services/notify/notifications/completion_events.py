"""Notification rules for accepted notices, final documentation and permit obligations."""

from __future__ import annotations

from services.cases.contract.events import completion, duties, waiting
from services.chassis.i18n import Language, last_day, show_date, show_deadline
from services.notify.delivery.messages import case_values
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import in_language, word
from services.notify.notifications.case_events import Notification, caseworker, contact, firm


def missing_parts(event: completion.DocumentationReminded, language: Language) -> Words:
    """Return how many documentation items are missing, or that all are present but unsent."""
    if not event.missing:
        return {"missing": word("documentation_unsent", language)}
    return {"missing": word("documentation_missing", language, count=event.missing)}


def returned_parts(event: completion.DocumentationReturned, language: Language) -> Words:
    """Return the returned items with their reasons, one per line, and the deadline."""
    parts = [f"– {in_language(part.label, language)}: {part.reason}" for part in event.parts]
    return {"parts": "\n".join(parts), "due": show_deadline(event.due_at, language)}


def returned_part(event: completion.ItemChecked, language: Language) -> Words:
    """Return one returned documentation item with its reason."""
    return {
        "parts": f"– {in_language(event.label or {'nb': event.item}, language)}: {event.reason}"
    }


def duty(event: duties.DutyReminded, language: Language) -> Words:
    """Return a permit obligation's label and due date."""
    day = show_date(last_day(event.due_at), language)
    return {"duty": in_language(event.label, language), "day": day}


def acceptance_rule(event: completion.NoticeAccepted, _language: Language) -> Words:
    """Return the name and version of the rule by which a notice was accepted."""
    rule = event.rule
    return {"rule": rule.name, "version": str(rule.version)} if rule else {}


def remark(event: completion.NoticeAccepted, language: Language) -> Words:
    """Return the caseworker's remark, or the rule that accepted the notice."""
    if event.rule:
        return {"reason": word("accepted_by_rule", language, **acceptance_rule(event, language))}
    return {"reason": event.reason}


def _has_start(event: completion.NoticeAccepted) -> bool:
    """Return whether the work is still to come. Events of earlier releases have no `permit`."""
    approval = event.permit.approval if event.permit else None
    return event.completed_on is None and (approval is None or approval.has_start)


def closed_notice(event: completion.NoticeAccepted, language: Language) -> Words:
    """Return the remark or the acceptance rule, and the obligations that remain, one per line."""
    remaining = [
        word(
            "duty_remains",
            language,
            duty=in_language(each.label, language),
            day=show_date(last_day(each.due_at), language),
        )
        for each in event.duties
    ]
    letter = case_values.completion_letter(event.case_id, language)
    return {**remark(event, language), "duties": "\n".join(remaining), **letter}


COMPLETION_NOTIFICATIONS = (
    Notification(
        completion.NoticeAccepted,
        "notice_accepted",
        firm,
        case_values.reason,
        when=lambda event: event.rule is None and _has_start(event),
    ),
    Notification(
        completion.NoticeAccepted,
        "notice_accepted_automatically",
        firm,
        acceptance_rule,
        when=lambda event: event.rule is not None and _has_start(event),
    ),
    Notification(
        completion.NoticeAccepted,
        "notice_accepted_after_work",
        firm,
        remark,
        when=lambda event: event.completed_on is None and not _has_start(event),
    ),
    Notification(
        completion.NoticeAccepted,
        "notice_closed",
        firm,
        closed_notice,
        when=lambda event: event.completed_on is not None,
    ),
    Notification(
        completion.CompletionReported,
        "documentation_delivered",
        caseworker,
        when=lambda event: event.missing == 0,
    ),
    Notification(completion.DocumentationDelivered, "documentation_delivered", caseworker),
    Notification(completion.DocumentationReturned, "documentation_returned", firm, returned_parts),
    Notification(
        completion.ItemDelivered,
        "part_delivered_anew",
        caseworker,
        when=lambda event: event.anew,
    ),
    Notification(
        completion.ItemChecked,
        "part_returned",
        firm,
        returned_part,
        when=lambda event: event.at_once,
    ),
    Notification(
        completion.DocumentationApproved,
        "documentation_approved",
        firm,
        lambda event, language: {
            "reason": event.reason,
            **case_values.completion_letter(event.case_id, language),
        },
        when=lambda event: not event.on_acceptance,
    ),
    Notification(
        completion.DocumentationReminded,
        "documentation_reminder",
        contact,
        lambda event, language: {
            **missing_parts(event, language),
            "due": show_deadline(event.due_at, language),
        },
        when=lambda event: not event.late,
        while_status=lambda event: event.status,
    ),
    Notification(
        completion.DocumentationReminded,
        "documentation_overdue",
        firm,
        lambda event, language: {
            **missing_parts(event, language),
            "day": show_date(last_day(event.due_at), language),
        },
        when=lambda event: event.late,
        while_status=lambda event: event.status,
    ),
    Notification(
        completion.DocumentationReminded,
        "documentation_late",
        caseworker,
        missing_parts,
        when=lambda event: event.late,
        while_status=lambda event: event.status,
    ),
    Notification(
        waiting.WorkReminded,
        "work_reminder",
        firm,
        lambda event, language: {"deadline": case_values.deadline("work", event.due_at, language)},
        while_status=lambda event: event.status,
    ),
    Notification(waiting.WorkReminded, "work_late", caseworker, when=lambda event: event.late),
    Notification(
        duties.DutyReminded, "duty_reminder", contact, duty, when=lambda event: not event.late
    ),
    Notification(duties.DutyReminded, "duty_overdue", firm, duty, when=lambda event: event.late),
)
