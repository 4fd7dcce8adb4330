"""Recognise bounces: RFC 3464 reports, and the free text that many mail servers write instead."""

from __future__ import annotations

import re
from contextlib import suppress
from email.message import Message
from itertools import islice

from flufl.bounce import all_failures

from services.notify.delivery.inbound.mail_html import html_to_text
from services.notify.delivery.inbound.mail_parts import Part

UNKNOWN_FAILURE = "5.0.0"
"""The RFC 3463 status of a permanent failure with no further detail."""
_MAX_NOTICE, _MAX_PARTS = 8000, 12
"""How many characters and MIME parts of a bounce are searched; the error text comes first."""
_REPORTS = ("message/delivery-status", "message/global-delivery-status")
_OTHER_REPORTS = ("message/feedback-report", "message/disposition-notification")
_ACTION = re.compile(r"^action ?: {0,9}(failed|expired|delayed|deliver|relayed|expanded)", re.M)
_STATUS_FIELD = re.compile(r"^status ?: {0,9}([45]\.\d{1,3}\.\d{1,3})", re.M)
_STATUS = re.compile(r"(?<![\w.])[45]\.[0-7]\.\d{1,3}(?!\.?\d)")
_MAIL_SYSTEM = re.compile(
    r"mailer.?daemon|mdaemon@|post.?master|mail.delivery|microsoftexchange[0-9a-f]"
    r"|system administrator"
)
_RETURNED_MAIL = re.compile(r"^(?:received|return-path|message-id|dkim-signature):", re.M)
_FAILED = re.compile(
    r"undeliver|returned mail|failure notice|mail failure|mail failed|delivery fail|failed deliver"
    r"|failure delivery|delivery has failed|notification(?:: error| \(failure)|error sending"
    r"|(?:not|n't) (?:be )?delivered|unable to deliver|permanent (?:error|fail|fatal)|user unknown"
    r"|unknown user|ikke lever[et]|ikkje lever[at]|kunne ikke sendes|inte levereras|unzustellbar"
    r"|failed permanently|did not reach the following|was aborted after|bounce notification"
    r"|automatically rejected|non-delivery"
)
_DELAYED_SUBJECT = re.compile(r"delay|warning|forsink|forseink|fördröj|verzöger")
_DELAYED = re.compile(
    r"warning (?:message )?only|(?:only|just) a warning|(?:is|been|was) delayed|not need to resend"
    r"|will (?:retry|be retried|keep trying|continue (?:trying|to try))|attempts will continue"
)
_REPLY_SUBJECT = re.compile(r"(?:re|sv|fwd?|vs|aw): ")


def failure_status(mail: Part, *, is_auto_reply: bool) -> str | None:
    """Return the status code, such as `5.1.1`, if a server has given up delivering a mail.

    It can be `4.x.x`: the last error before the server stopped retrying. Delay warnings, receipts
    and feedback reports give None. `is_auto_reply` marks an out-of-office reply, which is not a
    bounce whatever its text says.
    """
    parts = list(islice(mail.walk(), _MAX_PARTS))
    if any(part.media_type in _OTHER_REPORTS for part in parts):
        return None
    fields = "\n\n".join(_lowered(part) for part in parts if part.media_type in _REPORTS)
    if _ACTION.search(fields):
        return _reported_status(fields)
    is_server = bool(
        _MAIL_SYSTEM.search(f"{mail.header('From')} {mail.header('Return-Path')}".lower())
        or mail.header("X-Failed-Recipients")
        or mail.parameter("Content-Type", "report-type").lower() == "delivery-status"
    )
    if is_auto_reply or not (is_server or has_null_sender(mail)):
        return None
    text = "\n".join(_lowered(part) for part in parts if part.media_type.startswith("text/"))
    if _ACTION.search(text):
        return _reported_status(text)
    notice = f"{_RETURNED_MAIL.split(text, maxsplit=1)[0][:_MAX_NOTICE]}\n{fields}"
    return _status_in(notice) if _is_failure(mail, notice, is_server=is_server) else None


def diagnostic(bounce: Part) -> str:
    """Return the rejecting server's explanation: the report's Diagnostic-Code, or else the
    notice.
    """
    parts = list(islice(bounce.walk(), _MAX_PARTS))
    fields = "\n\n".join(_lowered(part) for part in parts if part.media_type in _REPORTS)
    if fields:
        unfolded = fields[:_MAX_NOTICE].replace("\n ", " ").replace("\n\t", " ")
        return " ".join(line for line in unfolded.split("\n") if line.startswith("diagnostic-code"))
    text = "\n".join(_lowered(part) for part in parts if part.media_type.startswith("text/"))
    return _RETURNED_MAIL.split(text, maxsplit=1)[0][:_MAX_NOTICE]


def has_null_sender(mail: Part) -> bool:
    """Whether the envelope sender was empty, as it is for mail that must not be answered."""
    return mail.header("Return-Path").lower() in ("<>", "<mailer-daemon>")


def _reported_status(fields: str) -> str | None:
    for recipient in fields.split("\n\n"):
        if {"failed", "expired"} & {*_ACTION.findall(recipient)}:
            status = _STATUS_FIELD.search(recipient)
            return status[1] if status else _status_in(recipient)
    return None


def _status_in(text: str) -> str:
    return max(_STATUS.findall(text), key=lambda status: status[0], default=UNKNOWN_FAILURE)


def _is_failure(mail: Part, notice: str, *, is_server: bool) -> bool:
    subject, words = mail.header("Subject").lower(), " ".join(notice.split())
    if _REPLY_SUBJECT.match(subject) and not (is_server and has_null_sender(mail)):
        return False
    if _DELAYED_SUBJECT.search(subject.partition(": ")[0]):
        return False
    if _FAILED.search(subject):
        return not _DELAYED.search(words) or "permanent" in words
    if _DELAYED.search(words) or _DELAYED_SUBJECT.search(subject):
        return False
    if not is_server:  # out-of-office replies have a null sender too
        return "could not be delivered" in words and not mail.header("Auto-Submitted")
    has_code = any(status.startswith("5") for status in _STATUS.findall(words))
    return bool(has_code or _FAILED.search(words) or _has_known_wording(mail))


def _has_known_wording(mail: Part) -> bool:
    """Return whether Mailman's bounce detectors, which know many older servers, find a failure."""
    first = next((part for part in mail.walk() if part.media_type == "text/plain"), mail)
    notice = Message()
    notice["From"] = "mailer-daemon@localhost"  # one detector requires the header
    notice.set_payload(first.text[:_MAX_NOTICE].encode("ascii", "replace").decode())
    with suppress(Exception):  # the detectors raise on malformed input, which then is no match
        return bool(all_failures(notice)[1])
    return False


def _lowered(part: Part) -> str:
    text = part.text[: 8 * _MAX_NOTICE]
    text = html_to_text(text) if part.media_type == "text/html" else text
    return "\n".join(text.lower().splitlines())
