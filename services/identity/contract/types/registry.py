"""Types for Enhetsregisteret lookups and possible duplicate firms."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Message
from services.identity.contract.types.enums import FirmStatus, Language

Likeness = Literal["name", "address", "main_unit"]


class RegistryAnswer(Message):
    """The result of an Enhetsregisteret lookup. A sub-unit inherits its main unit's warnings."""

    source: Literal["enhetsregisteret", "unavailable"]
    found: bool = False
    orgnr: str = ""
    name: str = ""
    suggested_name: str = ""
    """The name in ordinary capitalisation, for prefilling a form."""
    address: str = ""
    municipality: str = ""
    language: Language = "nb"
    main_orgnr: str = ""
    """The organisation number of the main unit (hovedenhet) of a sub-unit (underenhet)."""
    main_name: str = ""
    warnings: list[
        Literal["unknown", "deleted", "bankrupt", "winding_up", "not_in_foretaksregisteret"]
    ] = []


class SimilarFirm(Message):
    """A possible duplicate of a firm at the same utility, with the attributes that match."""

    firm_id: str
    name: str
    orgnr: str
    municipality: str
    status: FirmStatus
    alike: list[Likeness]
