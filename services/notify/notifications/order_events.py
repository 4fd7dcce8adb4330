"""Notification rules for work orders."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events import orders, urgent_work
from services.cases.contract.events.effects import CaseAffected
from services.chassis.i18n import Language, show_date, show_time
from services.notify.delivery import capacities
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import in_language, word
from services.notify.delivery.recipients import Recipient
from services.notify.notifications.case_events import Notification, Recipients, firm


def zone(
    event: orders.OrderPlaced
    | orders.OrderRouted
    | orders.OrderUnanswered
    | orders.OrderCancelled
    | orders.UrgentOrderRegistered
    | CaseAffected,
) -> Recipients:
    """Return the zone's e-mail address, or without one the zone operators who want new work."""
    if not event.zone_email:
        return [capacities.new_work("zone_operator")]
    code = event.zone_code if isinstance(event, CaseAffected) else event.order.zone
    return [Recipient(key=f"zone:{code}", language="nb", email=event.zone_email)]


def orderer(event: orders.OrderEvent) -> Recipients:
    """Return the person who placed the order, whose firm may not be the applicant."""
    ordered_by = event.order.contact.person_id if event.order.contact else None
    return capacities.contact_and_firm(ordered_by, event.order.firm.firm_id, event.case_id)[:1]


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


def unanswered_order(event: orders.OrderUnanswered, language: Language) -> Words:
    """Return `order_of_firm`, with what the zone must do."""
    why = word("order.passed" if event.late else "order.near", language)
    return {**order_of_firm(event, language), "why": why}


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


def visited_order(event: orders.OrderProgressed, language: Language) -> Words:
    """Return an order's number and kind, with the crew's remark."""
    return {**urgent_order(event, language), "reason": event.reason}


def _has_remark(event: orders.OrderProgressed) -> bool:
    """Return whether a completed order has a remark. Inspections have their own messages."""
    about = event.order
    return about.status == "done" and about.kind != "inspection" and bool(event.reason)


def _is_off_again(event: orders.OrderReopened) -> bool:
    return event.order.kind == "turn_on" and any(each.phase == "off" for each in event.outages)


ORDER_NOTIFICATIONS = (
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
    Notification(orders.OrderUnanswered, "order_unanswered", zone, unanswered_order),
    Notification(orders.OrderUnanswered, "order_missed", orderer, order, lambda event: event.late),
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
