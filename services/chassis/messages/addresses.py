"""The rule for e-mail addresses."""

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
"""One address without the delimiters of RFC 5322, 3.4, which would give one mailbox many
spellings and so defeat the rate limits."""
_Bare = Annotated[str, Field(pattern=_BARE, max_length=254, strict=True)]


def _parse(address: str) -> str:
    if not address:
        return address
    try:
        parsed = validate_email(address, check_deliverability=False)
    except EmailNotValidError:
        raise PydanticCustomError("email_invalid", "Not an e-mail address") from None
    if parsed.smtputf8:  # the mail sender does not use that extension
        raise PydanticCustomError("email_not_ascii", "Only ASCII can be used before the @")
    return address if address.isascii() else parsed.normalized


def _clean_unless_bare(value: Any, validate: ValidatorFunctionWrapHandler) -> Any:
    """Leave alone what can equal a stored address."""
    try:
        return validate(value)
    except ValidationError:
        return validate(clean_line(value) if isinstance(value, str) else value)


ValidEmail = AfterValidator(_parse)
"""Refuses an address that mail cannot be sent to, without a DNS look-up. Accepts an empty one."""

Email = Annotated[_Bare, ValidEmail, OneLine]
"""An address that a user enters."""

StoredEmail = Annotated[_Bare, WrapValidator(_clean_unless_bare)]
"""An address that is loaded or looked up. Earlier releases stored some that `Email` refuses."""
