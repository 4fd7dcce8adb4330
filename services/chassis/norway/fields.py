"""Validated and normalised field types for contract models, with stable error codes.

The codes are `orgnr_invalid`, `phone_invalid`, `mobile_invalid` and `national_id`. Messages never
include the value; models must set `hide_input_in_errors`, as `Message` does.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Annotated, LiteralString

from pydantic import AfterValidator, AwareDatetime, Field
from pydantic_core import PydanticCustomError

from services.chassis.norway.national_id import holds_national_id
from services.chassis.norway.orgnr import parse_orgnr
from services.chassis.norway.phone import parse_mobile, parse_phone, parse_shown_phone


def _refused_as(
    code: LiteralString, message: LiteralString, parse: Callable[[str], str]
) -> AfterValidator:
    def validate(text: str) -> str:
        try:
            return parse(text)
        except ValueError:
            raise PydanticCustomError(code, message) from None

    return AfterValidator(validate)


Orgnr = Annotated[
    str,
    _refused_as("orgnr_invalid", "Not an organisation number", parse_orgnr),
    Field(examples=["123456785"]),
]
"""An organisation number, nine digits."""

Phone = Annotated[
    str,
    _refused_as("phone_invalid", "Not a telephone number", parse_phone),
    Field(examples=["+4755567815"]),
]
"""A landline or mobile number in E.164 format."""

ShownPhone = Annotated[
    str,
    _refused_as("phone_invalid", "Not a telephone number", parse_shown_phone),
    Field(examples=["+4755567815", "110"]),
]
"""A phone number for display, which may be a short number; never used for paging."""

ShownPhoneIfAny = Annotated[
    str,
    _refused_as(
        "phone_invalid",
        "Not a telephone number",
        lambda text: parse_shown_phone(text) if text.strip() else "",
    ),
]
"""A `ShownPhone` or an empty string."""

Mobile = Annotated[
    str,
    _refused_as("mobile_invalid", "Not a Norwegian mobile number", parse_mobile),
    Field(examples=["+4799999999"]),
]
"""A Norwegian mobile number in E.164 format.

Operations that allow other countries call `parse_mobile` with the configured list instead.
"""


def _without_national_id(text: str) -> str:
    if holds_national_id(text):
        raise PydanticCustomError("national_id", "Holds a national identity number")
    return text


NoNationalId = AfterValidator(_without_national_id)
"""Validator that rejects free text containing a fødselsnummer or D-number, so none is stored."""


FIRST_DAY, LAST_DAY = date(1900, 1, 1), date(2199, 12, 31)
"""Range of accepted dates; others are typos (`0026` for `2026`) and can overflow arithmetic."""


def _year_refused_as(code: LiteralString) -> AfterValidator:
    def validate(value: date) -> date:
        if not FIRST_DAY.year <= value.year <= LAST_DAY.year:
            raise PydanticCustomError(code, "The year is out of range")
        return value

    return AfterValidator(validate)


PossibleYear = _year_refused_as("year_out_of_range")
"""Validator that rejects a user-entered date or datetime with an implausible year."""

Day = Annotated[date, _year_refused_as("date_parsing")]
"""A user-entered date with a plausible year."""

Instant = Annotated[AwareDatetime, PossibleYear]
"""A user-entered, timezone-aware datetime with a plausible year."""
