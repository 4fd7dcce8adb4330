"""Requests for on-call phone numbers."""

from __future__ import annotations

from services.chassis.messages import (
    PUBLIC,
    SAME_VALUES,
    SYSTEM,
    Command,
    Edit,
    Nothing,
    Query,
    staff,
)
from services.notify.contract.roles import DUTY
from services.notify.contract.types.on_call import OnCall, OnCallNow


class SetOnCall(Edit[OnCall]):
    """Set the fallback phones that are called after the roster (system, duty officer).

    `seen` is `Rosters.phones_version`. Raises Overtaken.
    """

    access = staff(*DUTY) | SYSTEM
    already_done = SAME_VALUES

    utility: str
    on_call: OnCall


class GetOnCall(Query[OnCallNow]):
    """Get who is on call now, until when, and who is next."""

    access = staff("duty_officer", "administrator", "screen")


class AskTestCall(Command[Nothing]):
    """Send a test call and SMS to the caller's mobile. Raises NoMobileKnown."""

    access = staff(*DUTY)


class RecordSmsBlock(Command[Nothing]):
    """Record that a phone has blocked our SMS with `STOP`, or unblocked them with `START`.

    Public: the gateway has checked the provider's signature.
    """

    access = PUBLIC
    already_done = "A phone may repeat a keyword."

    phone: str
    blocked: bool
