"""Types for a firm's self-registration."""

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
    """Return whether `number` has eleven digits, like a fødselsnummer or D-number, valid or not."""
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
"""An organisation number.

An apparent national identity number also passes, so that the service can refer the user to the
forms for individuals.
"""


class NewAdmin(Message):
    """The person who registers the firm and becomes its administrator."""

    name: Name
    email: Email
    mobile: Mobile | None = None
    """Without one, the first login sets up an authenticator app. Ignored on a site without SMS."""
    password: NewPassword
    language: Language = "nb"


class RegistrationReceipt(Message):
    """A registration's progress. `hint` is the masked mobile number."""

    registration_id: str
    mobile_proven: bool = False
    """True from the start if there is no number to verify."""
    email_proven: bool = False
    hint: str = ""
    firm_status: FirmStatus = "registering"
    warnings: list[AccountWarning] = []
    """Warnings about a shared mailbox, or a mobile number used by another (unnamed) account."""
