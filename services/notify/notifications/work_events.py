"""Notification rules for the work after approval: orders, completion, documentation,
obligations.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from services.cases.contract.events import completion, duties, orders, urgent_work
from services.chassis.db.work import Work
from services.chassis.i18n import Language, last_day, show_date, show_deadline, show_time
from services.notify.delivery import enqueue
from services.notify.delivery.messages import case_values
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import in_language, word
from services.notify.delivery.store import preferences
from services.notify.directory.store import Recipient
from services.notify.notifications.case_events import Notification, caseworker, contact, firm


def zone(
    work: Work,
    event: orders.OrderPlaced
    | orders.OrderRouted
    | orders.OrderCancelled
    | orders.UrgentOrderRegistered,
) -> Sequence[Recipient]:
    """Return the zone's e-mail address, or without one the zone operators who want new work."""
    if not event.zone_email:
        return preferences.wanting_new_work(work.session, work.actor.utility, "zone_operator")
    return [Recipient(key=f"zone:{event.order.zone}", language="nb", email=event.zone_email)]


def orderer(work: Work, event: orders.OrderEvent) -> Sequence[Recipient]:
    """Return the person who placed the order, or else their firm, which may not be the
    applicant.
    """
    ordered_by = event.order.contact.person_id if event.order.contact else None
    return enqueue.contact_or_firm(work, ordered_by, event.order.firm.firm_id)


def urgent_order(event: orders.OrderEvent, language: Language) -> Words:
    """Return the template values for an order's number and kind."""
    about = event.order
    return {"order": about.number, "kind": in_language(about.kind_title, language)}


def order(event: orders.OrderEvent, language: Language) -> Words:
    """Return the template values for an order's number, kind and time window."""
    about = event.order
    if about.starts_at and about.ends_at:
        window = _window(about.starts_at, about.ends_at, language)
    else:
        window = word("order.urgent" if about.urgent else "order.untimed", language)
    return {**urgent_order(event, language), "window": window}


def _window(starts_at: datetime, ends_at: datetime, language: Language) -> str:
    hours = f"{show_time(starts_at, language)}–{show_time(ends_at, language)}"
    return f"{show_date(starts_at, language, 'full')} {hours}"


def moved_order(event: orders.OrderPlanned, language: Language) -> Words:
    """Return an order's template values, with the reason and the previous time window."""
    before = event.before
    earlier = _window(before.starts_at, before.ends_at, language) if before else ""
    return {**order_with_reason(event, language), "before": earlier}


def planned_shut_off(event: orders.OrderPlanned, language: Language) -> Words:
    """Return a shut-off's template values, with its turn-on and the firm's duty to notify."""
    plan = [
        word(key, language, window=_window(each.starts_at, each.ends_at, language))
        for key, each in (("order.moved_from", event.before), ("order.turn_on", event.turn_on))
        if each
    ]
    if event.must_notify:
        plan.append(
            word("order.notify_again" if event.told_wrong_time else "order.notify", language)
        )
    return {**order_with_reason(event, language), "plan": " ".join(plan)}


def _planned_message(event: orders.OrderPlanned) -> str | None:
    """Return the key of the one message that announces a scheduled order, if it needs one."""
    if event.with_shut_off:
        return None
    if event.told_wrong_time and not event.turn_on:
        return "order_to_tell_anew"
    if event.turn_on or event.must_notify:
        return "shut_off_planned"
    return "order_moved" if event.before else "order_planned"


def order_with_reason(event: orders.OrderEvent, language: Language) -> Words:
    """Return an order's template values, with the reason."""
    return {**order(event, language), "reason": event.reason}


def cancelled_order(event: orders.OrderCancelled, language: Language) -> Words:
    """Return an order's template values, with the ordering firm and the reason for cancelling."""
    return {**order_of_firm(event, language), "reason": event.reason}


def order_of_firm(event: orders.OrderEvent, language: Language) -> Words:
    """Return an order's template values, with the ordering firm, which may not be the applicant."""
    return {**order(event, language), "firm": event.order.firm.name}


CALLED_OFF_BECAUSE = {
    "closed": "order.called_off.closed",
    "completion_reported": "order.called_off.done",
}
"""The text keys that explain an automatic cancellation, by case status."""


def order_called_off(event: orders.OrderCancelled, language: Language) -> Words:
    """Return an order's template values, with why its case caused it to be cancelled."""
    why = CALLED_OFF_BECAUSE.get(event.status, "order.called_off.anew")
    if event.nothing_to_turn_on:
        why = "order.called_off.nothing_to_turn_on"
    return {**order_with_reason(event, language), "why": word(why, language)}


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


def visited_order(event: orders.OrderProgressed, language: Language) -> Words:
    """Return an order's number and kind, with the crew's remark."""
    return {**urgent_order(event, language), "reason": event.reason}


def _has_remark(event: orders.OrderProgressed) -> bool:
    """Return whether a completed order has a remark. Inspections have their own messages."""
    about = event.order
    return about.status == "done" and about.kind != "inspection" and bool(event.reason)


def duty(event: duties.DutyReminded, language: Language) -> Words:
    """Return a permit obligation's label and due date."""
    day = show_date(last_day(event.due_at), language)
    return {"duty": in_language(event.label, language), "day": day}


def acceptance_rule(event: completion.NoticeAccepted, _language: Language) -> Words:
    """Return the name and version of the rule by which a notice was accepted."""
    rule = event.rule
    return {"rule": rule.name, "version": str(rule.version)} if rule else {}


def closed_notice(event: completion.NoticeAccepted, language: Language) -> Words:
    """Return the remark or the acceptance rule, and the obligations that remain, one per line."""
    remark = event.reason
    if event.rule:
        remark = word("accepted_by_rule", language, **acceptance_rule(event, language))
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
    return {"reason": remark, "duties": "\n".join(remaining), **letter}


def _is_off_again(event: orders.OrderReopened) -> bool:
    return event.order.kind == "turn_on" and any(each.phase == "off" for each in event.outages)


WORK_NOTIFICATIONS = (
    Notification(
        completion.NoticeAccepted,
        "notice_accepted",
        firm,
        case_values.reason,
        when=lambda event: event.rule is None and event.completed_on is None,
    ),
    Notification(
        completion.NoticeAccepted,
        "notice_accepted_automatically",
        firm,
        acceptance_rule,
        when=lambda event: event.rule is not None and event.completed_on is None,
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
        duties.DutyReminded, "duty_reminder", contact, duty, when=lambda event: not event.late
    ),
    Notification(duties.DutyReminded, "duty_overdue", firm, duty, when=lambda event: event.late),
    Notification(
        orders.OrderPlaced,
        "order_placed",
        zone,
        order_of_firm,
        when=lambda event: not event.changed,
    ),
    Notification(
        orders.OrderPlaced,
        "order_changed",
        zone,
        order_of_firm,
        when=lambda event: event.changed,
    ),
    Notification(orders.OrderRouted, "order_placed", zone, order_of_firm),
    Notification(
        orders.OrderCancelled,
        "order_cancelled",
        zone,
        cancelled_order,
        when=lambda event: not event.turn_on_missing,
    ),
    Notification(
        orders.OrderCancelled,
        "turn_on_cancelled",
        zone,
        cancelled_order,
        when=lambda event: event.turn_on_missing,
    ),
    Notification(
        orders.OrderCancelled,
        "turn_on_missing",
        orderer,
        when=lambda event: event.turn_on_missing,
    ),
    Notification(
        orders.OrderCancelled,
        "order_called_off",
        orderer,
        order_called_off,
        when=lambda event: event.called_off and not event.by_contact,
    ),
    Notification(
        orders.UrgentOrderRegistered,
        "urgent_order_registered",
        orderer,
        urgent_order,
        when=lambda event: event.needs_application,
    ),
    Notification(orders.UrgentOrderRegistered, "order_placed", zone, order_of_firm),
    Notification(urgent_work.ApplicationOwed, "application_owed", firm),
    Notification(
        orders.OrderPlanned,
        "order_planned",
        orderer,
        order_with_reason,
        when=lambda event: _planned_message(event) == "order_planned",
    ),
    Notification(
        orders.OrderPlanned,
        "order_moved",
        orderer,
        moved_order,
        when=lambda event: _planned_message(event) == "order_moved",
    ),
    Notification(
        orders.OrderPlanned,
        "order_to_tell_anew",
        orderer,
        order_with_reason,
        when=lambda event: _planned_message(event) == "order_to_tell_anew",
    ),
    Notification(
        orders.OrderPlanned,
        "shut_off_planned",
        orderer,
        planned_shut_off,
        when=lambda event: _planned_message(event) == "shut_off_planned",
    ),
    Notification(
        orders.OrderProgressed,
        "turn_on_missing",
        orderer,
        when=lambda event: event.turn_on_missing,
    ),
    Notification(orders.OrderProgressed, "order_done", orderer, visited_order, when=_has_remark),
    Notification(
        orders.OrderProgressed,
        "inspection_passed",
        orderer,
        visited_order,
        when=lambda event: event.order.kind == "inspection" and event.order.status == "done",
    ),
    Notification(
        orders.OrderProgressed,
        "inspection_failed",
        orderer,
        visited_order,
        when=lambda event: event.order.status == "not_in_order",
    ),
    Notification(
        orders.OrderReopened,
        "order_reopened",
        orderer,
        order_with_reason,
        when=lambda event: event.order.kind != "inspection" and not _is_off_again(event),
    ),
    Notification(
        orders.OrderReopened, "turn_on_reopened", orderer, order_with_reason, when=_is_off_again
    ),
    Notification(
        orders.OrderReopened,
        "inspection_taken_back",
        orderer,
        order_with_reason,
        when=lambda event: event.order.kind == "inspection",
    ),
    Notification(
        orders.OrderRejected,
        "order_rejected",
        orderer,
        order_with_reason,
        when=lambda event: not event.turn_on_missing,
    ),
    Notification(
        orders.OrderRejected,
        "turn_on_rejected",
        orderer,
        order_with_reason,
        when=lambda event: event.turn_on_missing,
    ),
    Notification(
        orders.OrderPostponed,
        "order_postponed",
        orderer,
        order_with_reason,
        when=lambda event: not event.wasted,
    ),
    Notification(
        orders.OrderPostponed,
        "order_wasted",
        orderer,
        order_with_reason,
        when=lambda event: event.wasted,
    ),
)
