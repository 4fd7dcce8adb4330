"""Validated email address types for contract models."""

from __future__ import annotations

from typing import Annotated, Any

from email_validator import EmailNotValidError, validate_email
from pydantic import (
    AfterValidator,
    Field,
    ValidationError,
    ValidatorFunctionWrapHandler,
    WrapValidator,
)
from pydantic_core import PydanticCustomError

from services.chassis.messages.texts import OneLine
from services.chassis.text import clean_line

_MARKS = r"\x00-\x20\x7f-\xa0\u200b-\u200f\u2028-\u202f\u2060-\u206f\ufeff"
_PART = rf'[^@\s<>()\[\],;:\\"{_MARKS}]'
_BARE = rf"^{_PART}{{1,64}}@{_PART}+\.{_PART}{{2,}}$"
"""Pattern for a single address without RFC 5322 (3.4) delimiters.

Delimiters would give one mailbox many spellings and so defeat the rate limits.
"""
_Bare = Annotated[str, Field(pattern=_BARE, max_length=254, strict=True)]


def _parse(address: str) -> str:
    if not address:
        return address
    try:
        parsed = validate_email(address, check_deliverability=False)
    except EmailNotValidError:
        raise PydanticCustomError("email_invalid", "Not an e-mail address") from None
    if parsed.smtputf8:  # the mail sender does not support SMTPUTF8
        raise PydanticCustomError("email_not_ascii", "Only ASCII can be used before the @")
    return address if address.isascii() else parsed.normalized


def _clean_unless_bare(value: Any, validate: ValidatorFunctionWrapHandler) -> Any:
    """Normalise an address only if it is invalid as given, so that it matches stored values."""
    try:
        return validate(value)
    except ValidationError:
        return validate(clean_line(value) if isinstance(value, str) else value)


ValidEmail = AfterValidator(_parse)
"""Validator that rejects undeliverable address syntax, without DNS. An empty string passes."""

Email = Annotated[_Bare, ValidEmail, OneLine]
"""A validated email address entered by a user."""

StoredEmail = Annotated[_Bare, WrapValidator(_clean_unless_bare)]
"""A leniently validated email address: earlier releases stored some that `Email` rejects."""
