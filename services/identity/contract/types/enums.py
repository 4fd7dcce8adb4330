"""Enumerations and constrained string types of the identity service."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import AfterValidator, Field
from pydantic_core import PydanticCustomError

from services.chassis.messages import Lines, OneLine, holds_link
from services.chassis.norway import NoNationalId

Language = Literal["nb", "nn", "en"]


Portal = Literal["contractor", "operator"]


FirmStatus = Literal["registering", "waiting", "approved", "rejected", "suspended", "merged"]


FirmRole = Literal["firm_admin", "applicant", "field_worker", "reader"]


StaffRole = Literal[
    "caseworker",
    "approver",
    "zone_operator",
    "duty_officer",
    "editor",
    "firm_registrar",
    "archivist",
    "administrator",
    "auditor",
]


FactorMethod = Literal["sms", "totp", "passkey", "recovery"]


Proof = FactorMethod | Literal["passwordless", "provider", "ansattporten", "practice"]
"""How a session was authenticated.

It is a second factor, a passkey alone, an SSO provider, Ansattporten or a sandbox ticket.
"""


def _without_link(name: str) -> str:
    if holds_link(name):
        raise PydanticCustomError("name_link", "Holds a link")
    return name


Name = Annotated[
    str, Field(min_length=2, max_length=120), NoNationalId, AfterValidator(_without_link), OneLine
]
"""A single-line name that contains no URL.

Names appear in the utility's messages, where recipients would trust a link as the utility's.
"""


FirmName = Annotated[str, Field(min_length=2, max_length=120), NoNationalId, OneLine]
"""A firm's name.

Unlike `Name` it may contain a URL ("rorlegger.no AS"), which the service accepts only if it matches
the name in Enhetsregisteret.
"""


FreeText = Annotated[str, Field(max_length=2000), NoNationalId, Lines]
"""User-written text, which must not contain a national identity number."""


Reason = Annotated[str, Field(min_length=3, max_length=2000), NoNationalId, Lines]
"""A required, user-written reason, which must not contain a national identity number."""


SecretText = Annotated[str, Field(min_length=1, max_length=200)]

SHORTEST_PASSWORD, LONGEST_PASSWORD = 10, 128
NewPassword = Annotated[str, Field(min_length=SHORTEST_PASSWORD, max_length=LONGEST_PASSWORD)]
"""A new password in a registration or invitation form.

Its length is validated here so that the error is reported together with those of other fields.
"""
