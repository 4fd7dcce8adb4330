"""Who may register, and under which name."""

from __future__ import annotations

from services.chassis.messages import FieldError, InvalidRequest, holds_link
from services.identity.contract.errors import PrivatePerson
from services.identity.contract.types.registration import is_persons


def ensure_firms(number: str) -> None:
    """Raises PrivatePerson, so that the portal can point to the private forms."""
    if is_persons(number):
        raise PrivatePerson


def is_registered(name: str, registered: str) -> bool:
    """The same as in the register, which writes in capitals."""
    return bool(registered) and _folded(name) == _folded(registered)


def ensure_firm_name(name: str, registered: str, field: str) -> None:
    """Names stand in what the utility writes to others. Raises InvalidRequest for the field."""
    if holds_link(name) and not is_registered(name, registered):
        raise InvalidRequest(errors=[FieldError(field=field, code="name_link")])


def _folded(name: str) -> str:
    return " ".join(name.split()).casefold()
