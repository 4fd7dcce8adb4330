"""Decide whose fault a refused or bounced mail is: the address's, our account's, or neither.

Sources: RFC 5321 section 4.2 (reply codes), RFC 3463 and RFC 7372 (enhanced status codes),
RFC 4954 section 6 (AUTH), and Microsoft's "Email non-delivery reports and SMTP errors in Exchange
Online". Servers reuse 5.7.1 and 5.2.2 for unrelated causes, so the reply's text is read too.
"""

from __future__ import annotations

import re
from typing import Literal

from services.notify.delivery.rules.outcome import AccountFault, NotTaken, Refused

Stage = Literal["greeting", "mail", "rcpt", "data"]
"""The command that was refused. `data` covers DATA and the end of the message."""

_STATUS = re.compile(r"[45]\.\d{1,3}\.\d{1,3}")
_MAX_TEXT = 2000
_NO_SUCH_ADDRESS = re.compile(r"5\.1\.(?:[012346]|10)|5\.2\.1|5\.4\.4")
_UNSPECIFIC = ("", "5.0.0", "5.5.0")
_UNKNOWN_USER = re.compile(
    r"user unknown|unknown (?:user|recipient)|no such (?:user|recipient|mailbox)"
    r"|5\.4\.1 recipient address rejected"
)
_NOT_THE_ADDRESS = re.compile(r"spam|block|blacklist|policy|virus|too (?:large|big)|full|quota")
_QUOTA = re.compile(
    r"submission ?quota|storedrv\.submission\.exception:(?:quota|outboundspam)"
    r"|concurrent connections|submission rate|thread limit|too (?:many messages|much mail)"
    r"|sending (?:limit|quota)"
)
_QUOTA_STATUS = ("5.1.90", "5.7.232", "5.7.233", "5.7.705")
_SEND_AS = re.compile(r"sendasdenied|sender (?:address )?(?:rejected|denied|verify failed)")
_SEND_AS_STATUS = ("5.1.7", "5.1.8", "5.7.60", "5.2.252")
_RELAY = re.compile(r"relay|client host rejected|authentication (?:is )?required")
_RELAY_STATUS = ("5.7.54", "5.7.57", "5.7.64")
_SENDER_DOMAIN = re.compile(r"\b(?:spf|dkim|dmarc)\b")
_SENDER_DOMAIN_STATUS = re.compile(r"5\.7\.(?:2[0-7]|50[1-39]|515|708|750)")
AUTHENTICATION_REQUIRED = 530


def classify_reply(stage: Stage, code: int, text: str) -> NotTaken | Refused:
    """Return the outcome of a 4xx or 5xx reply from our own mail server."""
    status, words, problem = _status(text), _words(text), problem_of(code, text)
    if setting := _our_setting(status, words):
        return AccountFault(problem, setting)
    if code == AUTHENTICATION_REQUIRED or _is_relay_denied(status, words):
        return AccountFault(problem, "SMTP_USER")
    if code < 500:
        return NotTaken(problem)
    if stage in ("greeting", "mail"):
        return AccountFault(problem, "SMTP_HOST" if stage == "greeting" else "MAIL_FROM")
    if stage == "data":
        return Refused(problem, bad_address=bool(_NO_SUCH_ADDRESS.fullmatch(status)))
    return _classify_recipient(problem, status, words)


def _classify_recipient(problem: str, status: str, text: str) -> AccountFault | Refused:
    if _is_bad_address(status, text):
        return Refused(problem, bad_address=True)
    # Servers defer their verdict on the client to RCPT TO. Postfix answers a client that has not
    # logged in with "Recipient address rejected: Access denied".
    is_about_recipient = "recipient" in text and "access denied" not in text
    is_about_us = status in ("5.7.0", "5.7.1") and not is_about_recipient
    return AccountFault(problem, "SMTP_USER") if is_about_us else Refused(problem)


def classify_login(code: int, text: str, setting: str) -> AccountFault:
    """Return the fault for a refused AUTH with the credentials in `setting`.

    Exchange Online answers 5.7.30 to any password.
    """
    needs_oauth = _status(text) == "5.7.30"
    return AccountFault(problem_of(code, text), "MAIL_OAUTH" if needs_oauth else setting)


def classify_bounce(status: str, diagnostic: str) -> AccountFault | Refused:
    """Return the outcome of a bounce. "Relay denied" there is the recipient's server's fault."""
    words, problem = _words(diagnostic), f"smtp {status}"
    if status == "5.0.0":
        status = _status(words) or status
    if setting := _our_setting(status, words):
        return AccountFault(problem, setting)
    return Refused(problem, bad_address=_is_bad_address(status, words))


def problem_of(code: int, text: str) -> str:
    """Return the codes, as in `smtp 550 5.1.1`. The text is left out: it may name a person."""
    return f"smtp {code} {_status(text)}".strip()


def _our_setting(status: str, text: str) -> str | None:
    if status in _QUOTA_STATUS or _QUOTA.search(text):
        return "SMTP_USER"
    if status in _SEND_AS_STATUS or _SEND_AS.search(text):
        return "MAIL_FROM"
    names_domain_check = status[1:4] in ("", ".0.", ".7.") and _SENDER_DOMAIN.search(text)
    return "MAIL_FROM" if names_domain_check or _SENDER_DOMAIN_STATUS.fullmatch(status) else None


def _is_relay_denied(status: str, text: str) -> bool:
    """Return whether relaying was denied.

    Postfix's "User unknown in relay recipient table" is not that.
    """
    return status in _RELAY_STATUS or bool(_RELAY.search(text) and not _UNKNOWN_USER.search(text))


def _is_bad_address(status: str, text: str) -> bool:
    if _NO_SUCH_ADDRESS.fullmatch(status) or _UNKNOWN_USER.search(text):
        return True
    return status in _UNSPECIFIC and not _NOT_THE_ADDRESS.search(text)


def _status(text: str) -> str:
    first_words = (word.strip("#():;") for word in text[:_MAX_TEXT].replace("-", " ").split())
    return next((word for word in first_words if _STATUS.fullmatch(word)), "")


def _words(text: str) -> str:
    """Lower-case a reply and remove addresses, so that `post@relay.example` does not match
    "relay".
    """
    return " ".join(word for word in text[:_MAX_TEXT].lower().split() if "@" not in word)
