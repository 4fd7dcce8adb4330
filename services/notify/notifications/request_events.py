"""The notifications about a firm's requests for more time and for takeovers."""

from __future__ import annotations

from services.cases.contract.events.firm_requests import (
    TakeoverRequested,
    TakeoverSettled,
    TimeRequested,
    TimeRequestSettled,
)
from services.chassis.i18n import Language, show_date
from services.notify.delivery import capacities, links
from services.notify.delivery.messages import case_values
from services.notify.delivery.messages.case_values import Words
from services.notify.delivery.messages.catalogue import word
from services.notify.notifications.case_events import Notification, Recipients, firm, handlers

REQUESTS_PAGE = "/foresporsler"


def _requesting_firm(event: TakeoverSettled) -> Recipients:
    return capacities.contact_and_firm(event.asked_by.person_id, event.taken_by.firm_id)


def _time_request(event: TimeRequested, language: Language) -> Words:
    return {
        "time_limit": word(f"request.limit.{event.time_limit}", language),
        "day": show_date(event.due_on, language),
        "said": event.reason,
    }


def _outcome(event: TimeRequestSettled | TakeoverSettled, language: Language) -> Words:
    return {"settled": word(f"request.settled.{event.settled}", language)}


def _time_answer(event: TimeRequestSettled, language: Language) -> Words:
    deadline = (
        case_values.deadline(event.time_limit, event.due_at, language) if event.due_at else ""
    )
    return {**_outcome(event, language), "deadline": deadline, "reason": event.reason}


def _takeover_request(event: TakeoverRequested, language: Language) -> Words:
    return {
        "name": event.taken_by.name,
        "said": event.reason,
        "day": show_date(event.expires_at, language),
        "link": links.contractor(REQUESTS_PAGE),
    }


def _takeover_end(event: TakeoverSettled, language: Language) -> Words:
    link = links.contractor(REQUESTS_PAGE)
    return {
        **_outcome(event, language),
        "name": event.taken_by.name,
        "said": event.reason,
        "link": link,
    }


REQUEST_NOTIFICATIONS = (
    Notification(TimeRequested, "time_requested", handlers, _time_request),
    Notification(
        TimeRequestSettled,
        "time_request_answered",
        firm,
        _time_answer,
        when=lambda event: (
            event.settled in {"granted", "refused", "expired"}
            or (event.settled, event.time_limit) == ("obsolete", "permit")
        ),
    ),
    Notification(
        TimeRequestSettled,
        "time_request_ended",
        handlers,
        _outcome,
        when=lambda event: event.settled in {"withdrawn", "expired"},
    ),
    Notification(TakeoverRequested, "takeover_requested", firm, _takeover_request),
    Notification(
        TakeoverSettled,
        "takeover_ended",
        firm,
        _takeover_end,
        when=lambda event: event.settled in {"withdrawn", "expired"},
    ),
    Notification(
        TakeoverSettled,
        "takeover_ended",
        _requesting_firm,
        _takeover_end,
        when=lambda event: event.settled in {"refused", "expired"},
    ),
    Notification(
        TakeoverSettled,
        "takeover_agreed",
        handlers,
        lambda event, _language: {"name": event.taken_by.name},
        when=lambda event: event.settled == "granted",
    ),
)
