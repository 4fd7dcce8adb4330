"""Phone numbers: parsed and stored as E.164, and displayed in Norwegian format."""

from __future__ import annotations

import re
from collections.abc import Collection

import phonenumbers
from phonenumbers import PhoneNumber, PhoneNumberFormat, PhoneNumberType

from services.chassis.text import clean_line

NORWAY = frozenset({"NO"})
"""The default countries (ISO 3166 codes) to which a one-time code may be sent."""

_WRITTEN = re.compile(r"[0-9+() ./\-]{5,40}")
_LABEL = re.compile(r"(?:telefon|tlf|tel|mobil|mob)\.?:? ?", re.IGNORECASE)
_DASH = re.compile(r"[\u2010-\u2015\u2212]")
_SHORT = re.compile(r"1[0-9]{2}|116[0-9]{3}|0[0-9]{4}")
"""Emergency numbers, European helplines and five-digit service numbers."""
_NORWEGIAN = re.compile(r"(?:(?:\+|00)47)?([1-9][0-9]{7})")
_NORWEGIAN_MOBILE = re.compile(r"[49][0-9]{7}")
_MOBILE_TYPES = frozenset({PhoneNumberType.MOBILE, PhoneNumberType.FIXED_LINE_OR_MOBILE})
_MAX_SHOWN = 3


def parse_phone(text: str) -> str:
    """Parse a landline or mobile number to E.164 (`+4755567815`); the default country is Norway.

    Accepts spaces and the prefixes `+47`, `0047` and `47`. Five-digit service numbers are rejected
    because they cannot be reached from abroad. Raises ValueError, which never includes the input.
    """
    return _e164(_parsed(text))


def parse_mobile(text: str, countries: Collection[str] = NORWAY) -> str:
    """Parse a mobile number in one of `countries` to E.164.

    Any eight digits starting with 4 or 9 count as a Norwegian mobile, even in unallocated series.
    Raises ValueError, which never includes the input.
    """
    number = _parsed(text)
    if phonenumbers.region_code_for_country_code(number.country_code or 0) == "NO":
        allowed = "NO" in countries and _is_norwegian_mobile(number)
    else:
        region = phonenumbers.region_code_for_number(number)
        allowed = region in countries and phonenumbers.number_type(number) in _MOBILE_TYPES
    if not allowed:
        raise ValueError("not a mobile number that may be used here")
    return _e164(number)


def parse_shown_phone(text: str) -> str:
    """Parse a phone number for display: to E.164, or to plain digits for a short number.

    More lenient than `parse_phone`, because nothing is sent to it: accepts `110`, `116117`, `02121`
    and any eight-digit Norwegian number. Raises ValueError, which never includes the input.
    """
    digits = re.sub(r"[() ./\-]", "", _plain(text))
    if _SHORT.fullmatch(digits):
        return digits
    if norwegian := _NORWEGIAN.fullmatch(digits):
        return f"+47{norwegian[1]}"
    return parse_phone(text)


def searched_phone(q: str) -> str:
    """Return a search that is a whole phone number as E.164, and otherwise an empty string."""
    try:
        phone = parse_shown_phone(q)
    except ValueError:
        return ""
    return phone if phone.startswith("+") else ""


def show_phone(phone: str) -> str:
    """Format `+4755567815` as `55 56 78 15`; foreign numbers include their country code.

    Short numbers are unchanged. Raises ValueError for an invalid number.
    """
    number = parse_shown_phone(phone)
    if norwegian := _NORWEGIAN.fullmatch(number):
        digits = norwegian[1]
        return " ".join(digits[at : at + 2] for at in range(0, len(digits), 2))
    if _SHORT.fullmatch(number):
        return number
    return phonenumbers.format_number(_parsed(number), PhoneNumberFormat.INTERNATIONAL)


def mask_phone(phone: str) -> str:
    """Mask all but the last three digits: `+4791234815` -> `*** ** 815`. Never raises."""
    digits = [character for character in phone if character.isdigit()]
    if len(digits) < 2 * _MAX_SHOWN:
        return "*** ** ***"
    return f"*** ** {''.join(digits[-_MAX_SHOWN:])}"


def _plain(text: str) -> str:
    """Strip pasted invisible marks, typographic spaces and dashes, and a label like `Tlf`."""
    line = _DASH.sub("-", clean_line(text))
    label = _LABEL.match(line)
    return line[label.end() :] if label else line


def _parsed(text: str) -> PhoneNumber:
    written = _plain(text)
    if not _WRITTEN.fullmatch(written):
        raise ValueError("not a telephone number")
    try:
        number = phonenumbers.parse(written, "NO")
    except phonenumbers.NumberParseException:
        raise ValueError("not a telephone number") from None
    if number.country_code == 47 and len(_national(number)) != 8:
        raise ValueError("not a telephone number")
    if not (_is_norwegian_mobile(number) or phonenumbers.is_valid_number(number)):
        raise ValueError("not a telephone number")
    return number


def _is_norwegian_mobile(number: PhoneNumber) -> bool:
    return number.country_code == 47 and bool(_NORWEGIAN_MOBILE.fullmatch(_national(number)))


def _national(number: PhoneNumber) -> str:
    return phonenumbers.national_significant_number(number)


def _e164(number: PhoneNumber) -> str:
    return phonenumbers.format_number(number, PhoneNumberFormat.E164)
