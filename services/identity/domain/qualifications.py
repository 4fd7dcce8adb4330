"""Rules for the validity and expiry reminders of qualifications."""

from __future__ import annotations

from datetime import date

from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.types.trades import QualificationType

REMINDERS = (60, 14)
"""When to send expiry reminders, in days before the last valid day."""


def is_valid(state: str, expires_on: date | None, today: date) -> bool:
    """Return whether a qualification is verified and unexpired.

    It is still valid on `expires_on`.
    """
    return state == "verified" and (expires_on is None or expires_on >= today)


def reminder_due(expires_on: date, reminded: int | None, today: date) -> int | None:
    """Return the expiry reminder due today, as an entry of `REMINDERS`, or None.

    Missed ones are skipped.
    """
    left = (expires_on - today).days
    passed = [days for days in REMINDERS if 0 <= left <= days]
    due = min(passed, default=None)
    return due if due is not None and (reminded is None or due < reminded) else None


def validate_qualification(
    kind: QualificationType | None,
    holder: str,
    issued_on: date,
    expires_on: date | None,
    today: date,
) -> None:
    """Validate a qualification's type, holder and dates.

    Raises InvalidRequest with the invalid fields.
    """
    wrong = {
        "type": "literal_error" if kind is None else "",
        "holder": "missing" if kind is not None and kind.personal and not holder else "",
        "issued_on": "date_in_future" if issued_on > today else "",
        "expires_on": "date_past" if expires_on is not None and expires_on < today else "",
    }
    errors = [FieldError(field=field, code=code) for field, code in wrong.items() if code]
    if errors:
        raise InvalidRequest(errors=errors)
