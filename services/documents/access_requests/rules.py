"""Rules for access requests: roles, deadlines and what may be released whole."""

from __future__ import annotations

from datetime import date

from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import add_working_days
from services.documents.contract.access_requests import (
    AccessRequestDetails,
    WholeRelease,
)
from services.documents.contract.types import ShieldScope

WORKING_DAYS = 3
"""The usual reading of "without undue delay" in offentleglova § 29."""


def dates(details: AccessRequestDetails, today: date) -> tuple[date, date]:
    """Return the day of receipt and the last day for the answer. Raises InvalidRequest."""
    received_on = details.received_on or today
    if received_on > today:
        raise InvalidRequest(errors=[FieldError(field="received_on", code="received_in_future")])
    due_on = details.due_on or add_working_days(received_on, WORKING_DAYS)
    if due_on < received_on:
        raise InvalidRequest(errors=[FieldError(field="due_on", code="due_before_received")])
    return received_on, due_on


def whole_release(
    scope: ShieldScope | None, *, is_party: bool, is_internal: bool, may_reveal_another: bool
) -> WholeRelease:
    """Return whether a document with a shielding of this scope may be released whole.

    `may_reveal_another` marks a generated document whose only secrets are those of another entry.
    """
    if may_reveal_another or (scope == "public" and is_party):
        return "needs_confirmation"
    if scope is not None:
        return "forbidden"
    return "needs_confirmation" if is_internal else "allowed"
