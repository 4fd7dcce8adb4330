"""A firm that asks to get in."""

from __future__ import annotations

from typing import Annotated

from pydantic import AfterValidator, Field
from pydantic_core import PydanticCustomError

from services.chassis.messages import Email, Message, OneLine
from services.chassis.norway import Mobile, parse_orgnr
from services.identity.contract.types.enums import FirmStatus, Language, Name, NewPassword
from services.identity.contract.types.users import AccountWarning

NATIONAL_ID_DIGITS = 11


def is_persons(number: str) -> bool:
    """Eleven digits are how a fødselsnummer or D-number is written, whether or not it is one."""
    return sum(map(str.isdigit, number)) == NATIONAL_ID_DIGITS


def _parse(number: str) -> str:
    if is_persons(number):
        return number
    try:
        return parse_orgnr(number)
    except ValueError:
        raise PydanticCustomError("orgnr_invalid", "Not an organisation number") from None


FirmNumber = Annotated[
    str, Field(min_length=1, max_length=40, examples=["123456785"]), AfterValidator(_parse), OneLine
]
"""An organisation number, or what may be a private person's, who is told where to go."""


class NewAdmin(Message):
    """The person who registers the firm and becomes its administrator."""

    name: Name
    email: Email
    mobile: Mobile
    password: NewPassword
    language: Language = "nb"


class RegistrationReceipt(Message):
    """Where a registration stands; the hint is the masked mobile number."""

    registration_id: str
    mobile_proven: bool = False
    email_proven: bool = False
    hint: str = ""
    firm_status: FirmStatus = "registering"
    warnings: list[AccountWarning] = []
    """Worth a look: an address several read, a mobile another account has; whose is not told."""
