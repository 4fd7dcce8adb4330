"""Rules for a firm's number, name and qualifications."""

from __future__ import annotations

from datetime import date

from services.chassis.messages import FieldError, InvalidRequest, holds_link
from services.identity.contract.errors import PrivatePerson
from services.identity.contract.types.registration import is_persons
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


def ensure_not_private_person(number: str) -> None:
    """Raise PrivatePerson for a national identity number given as a firm's number."""
    if is_persons(number):
        raise PrivatePerson


def is_registered(name: str, registered: str) -> bool:
    """Return whether `name` matches the name in Enhetsregisteret, ignoring case and spacing."""
    return bool(registered) and _folded(name) == _folded(registered)


def ensure_firm_name(name: str, registered: str, field: str) -> None:
    """Raise InvalidRequest if the name contains a URL and is not the firm's registered name.

    Names appear in the utility's messages, where recipients would trust a link.
    """
    if holds_link(name) and not is_registered(name, registered):
        raise InvalidRequest(errors=[FieldError(field=field, code="name_link")])


def _folded(name: str) -> str:
    return " ".join(name.split()).casefold()
