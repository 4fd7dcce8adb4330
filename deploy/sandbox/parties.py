"""Validation and formatting of senders and recipients: E.164 numbers and email addresses."""

import re

import phonenumbers

E164 = re.compile(r"\+[1-9]\d{6,14}")
ALPHANUMERIC_SENDER = re.compile(r"(?=.*[A-Za-z])[A-Za-z0-9 &_+-]{1,11}")
"""What Twilio accepts as an alphanumeric sender ID: at most 11 characters, one a letter."""
HIDDEN = "anonymous"
"""Twilio's ``From`` for a caller who withholds their number."""


def is_phone(text: str) -> bool:
    """Return whether the text is an E.164 number, as Twilio requires in `To`."""
    return E164.fullmatch(text) is not None


def is_sender(text: str) -> bool:
    """Return whether the text is a valid SMS sender: a number or an alphanumeric sender ID."""
    return is_phone(text) or ALPHANUMERIC_SENDER.fullmatch(text) is not None


def canonical(text: str) -> str:
    """Normalise a phone number to E.164 or an email address to lower case.

    A leading space is read as a URL-decoded plus sign, and eight digits as a Norwegian number.
    """
    stripped = text.strip()
    if "@" in stripped:
        return stripped.lower()
    digits = re.sub(r"[\s()-]", "", stripped)
    if text.startswith(" ") and digits.isdecimal():
        return f"+{digits}"
    if digits.startswith("00") and digits.isdecimal():
        return f"+{digits[2:]}"
    if digits.isdecimal() and len(digits) == 8:
        return f"+47{digits}"
    return digits if digits.startswith("+") else stripped


def shown(party: str) -> str:
    """Format a phone number in international style. Other text is returned unchanged."""
    if not is_phone(party):
        return party
    try:
        number = phonenumbers.parse(party)
    except phonenumbers.NumberParseException:
        return party
    return phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.INTERNATIONAL)
