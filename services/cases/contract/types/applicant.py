"""Details from the identity service with which a new draft is prefilled."""

from __future__ import annotations

from typing import Annotated

from services.chassis.messages import Message, OneLine
from services.chassis.norway import Day


class Certificate(Message):
    """A personal certificate that the applicant firm has registered."""

    type: str
    number: Annotated[str, OneLine]
    holder: Annotated[str, OneLine]
    issued_on: Day


class Applicant(Message):
    """The user's mobile number, and their firm's certificates with the latest first."""

    mobile: Annotated[str, OneLine] | None = None
    certificates: list[Certificate] = []
