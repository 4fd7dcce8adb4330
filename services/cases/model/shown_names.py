"""The names that a case shows: current ones while it is running, stored ones once it has ended."""

from __future__ import annotations

import re
from datetime import datetime

from services.cases.contract.types.drafts import Edited
from services.cases.contract.types.parties import FirmRef, PersonRef

_TRAILING_ORGNR = re.compile(r" \d{9}$")


def customer(client_text: str) -> str:
    """Return the client's name, without the organisation number."""
    return _TRAILING_ORGNR.sub("", client_text)


def firm(firm_id: str, name: str, orgnr: str, current: FirmRef | None, *, running: bool) -> FirmRef:
    """Return the applicant. Its id is always the current one, which changes in a merger."""
    if current and running:
        return current
    return FirmRef(firm_id=current.firm_id if current else firm_id, name=name, orgnr=orgnr)


def person(person_id: str, name: str | None, current: str | None, *, running: bool) -> PersonRef:
    """Return a contact person or caseworker."""
    return PersonRef(person_id=person_id, name=(current if running else None) or name or "")


def edit(person_id: str | None, name: str | None, at: datetime | None) -> Edited | None:
    """Return the author and time of a draft's last save, if it has been saved."""
    if at is None:
        return None
    return Edited(by=PersonRef(person_id=person_id or "", name=name or ""), at=at)
