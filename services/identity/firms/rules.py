"""Validation of a registering firm's number and name."""

from __future__ import annotations

from services.chassis.messages import FieldError, InvalidRequest, holds_link
from services.identity.contract.errors import PrivatePerson
from services.identity.contract.types.registration import is_persons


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
