"""Classify provider error codes as account faults, transient errors or recipient errors.

https://www.twilio.com/docs/api/errors (five digits)
https://developer.vonage.com/en/api-errors/messages (four digits)
"""

from __future__ import annotations

import re

from services.notify.delivery.rules.outcome import AccountFault, NotTaken, Refused

_ACCOUNT = {
    # Wrong credentials, or test credentials
    **dict.fromkeys(("20003", "20008"), "TWILIO_AUTH_TOKEN"),
    # Unknown, suspended or out of credit
    **dict.fromkeys(
        ("10001", "20005", "20006", "20403", "20404", "21470", "21471", "21472", "30002", "90010"),
        "TWILIO_ACCOUNT_SID",
    ),
    # A trial account's restrictions, and the daily quota
    **dict.fromkeys(("10002", "14111", "21219", "21608", "63038"), "TWILIO_ACCOUNT_SID"),
    # The sender is missing, invalid or not ours
    **dict.fromkeys(
        ("13214", "14108", "21210", "21212", "21213", "21601", "21603", "21659", "21660"),
        "TWILIO_FROM",
    ),
    # Twilio rejects the callback URL
    **dict.fromkeys(("21205", "21609"), "PUBLIC_URL"),
    # Barred, out of credit, not enabled, or in demo mode
    **dict.fromkeys(("1060", "1070", "1080", "1160"), "VONAGE"),
}
_PER_COUNTRY = {
    # Geo permissions for calls and SMS
    **dict.fromkeys(("13227", "21203", "21215", "21408"), "TWILIO_ACCOUNT_SID"),
    # The sender cannot be used for this destination
    **dict.fromkeys(("21606", "30018", "30024"), "TWILIO_FROM"),
    **dict.fromkeys(("1120", "1420", "cannot_route"), "VONAGE"),
}
"""Errors that are account faults for a Norwegian number.

For another country, only the message fails.
"""
_NORWAY = re.compile(r"\+47(?!8|79)")
"""Ordinary Norwegian numbers.

Service numbers (8) and Svalbard (79) may have their own permissions.
"""
_TRANSIENT = {"10004", "14107", "20429", "21611", "30001", "30017", "30036", "1000", "1241"}
"""Transient errors: rate limits, a full queue, and a message that expired in the queue."""
_RECIPIENT = {
    *("13223", "13224", "13225", "13226", "21201", "21202", "21211", "21214", "21216", "21217"),
    *("21265", "21266", "21268", "21401", "21407", "21604", "21610", "21612", "21614", "21635"),
}
"""Twilio rejects the request because the number is invalid, blocked or has opted out."""


def classify(code: str, to: str, problem: str) -> NotTaken | Refused | None:
    """Return the outcome of an error for a message to `to`; None if the code is not listed."""
    if code in _ACCOUNT:
        return AccountFault(problem, _ACCOUNT[code])
    if code in _PER_COUNTRY:
        return AccountFault(problem, _PER_COUNTRY[code]) if _NORWAY.match(to) else Refused(problem)
    if code in _TRANSIENT:
        return NotTaken(problem)
    return Refused(problem) if code in _RECIPIENT else None


def provider_of(code: str) -> str:
    """Return the name of the provider that uses this code."""
    return "twilio" if re.fullmatch(r"\d{5}", code) else "vonage"
