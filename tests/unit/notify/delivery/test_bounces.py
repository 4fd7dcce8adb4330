"""Bounces are recognised in the forms that servers write, and other automatic mail is not."""

from __future__ import annotations

import pytest

from services.notify.delivery.inbound.returned_mail import Answered, Bounced, understand
from tests.support.mails import DELIVERY, HEADERS, file_part, multipart, text_part

SERVER = "Return-Path: <>\nFrom: Mail Delivery System <MAILER-DAEMON@mx.example>\n"
RETURNED = f"Received: by mx.example\nMessage-ID: <{DELIVERY}@vann.example>\nSubject: Sak\n"
THREAD = f"In-Reply-To: <{DELIVERY}@vann.example>\n"


def report(fields: str, *returned: bytes, kind: str = "delivery-status", more: str = "") -> bytes:
    status = text_part(f"Reporting-MTA: dns; mx.example\n\n{fields}\n", f"message/{kind}")
    return (SERVER + more).encode() + multipart("report", text_part("Sorry."), status, *returned)


def plain(subject: str, text: str, sender: str = SERVER) -> bytes:
    return f"{sender}Subject: {subject}\n\n{text}\n\n{RETURNED}".encode()


ORIGINAL = text_part(RETURNED, "message/rfc822")
ENCODED = file_part(RETURNED.encode(), "inline", "text/rfc822-headers")
FOLDED = text_part(RETURNED.replace("Message-ID: ", "Message-ID:\n "), "message/rfc822")
BOUNCES = {
    "standard": (report("Action: failed\nStatus: 5.1.1 (unknown)", ORIGINAL), "5.1.1"),
    "expired": (report("Action: Failed\nStatus: 4.4.7", ORIGINAL), "4.4.7"),
    "no answer": (report("Action: failed\nStatus: 4.4.1", ORIGINAL), "4.4.1"),
    "folded id": (report("Action: failed\nStatus: 5.1.1", FOLDED), "5.1.1"),
    "no status": (report("Action: failed\nStatus:", ORIGINAL), "5.0.0"),
    "encoded headers": (report("Action: failed\nStatus: 5.2.2", ENCODED), "5.2.2"),
    "Office 365": (report("Action: failed\nStatus: 5.1.10", more=THREAD), "5.1.10"),
    "second recipient": (
        report("Action: delayed\nStatus: 4.2.2\n\nAction: failed\nStatus: 5.1.1", ORIGINAL),
        "5.1.1",
    ),
    "Exim": (plain("Mail delivery failed", "host [10.4.1.2]: 550 5.1.1 no such user"), "5.1.1"),
    "MDaemon": (plain("Permanent Delivery Failure", "", "From: MDaemon@x.example\n"), "5.0.0"),
    "qmail": (plain("failure notice", "I've given up. Sorry it didn't work out."), "5.0.0"),
    "as a reply": (plain("Re: Sak", "550 5.1.1 no such user"), "5.1.1"),
    "Norwegian": (
        plain("Kan ikke leveres: Sak", "Ukjent.", "From: postmaster@x.example\n"),
        "5.0.0",
    ),
}
OTHERS = {
    "delay report": report("Action: delayed\nStatus: 4.4.1", ORIGINAL),
    "delivery receipt": report("Action: delivered\nStatus: 2.0.0", ORIGINAL),
    "read receipt": report("Disposition: displayed", ORIGINAL, kind="disposition-notification"),
    "feedback report": report("Feedback-Type: abuse", ORIGINAL, kind="feedback-report"),
    "delay warning": plain("Warning: message delayed 24 hours", "It could not be delivered yet."),
    "delay in the text": plain("Undelivered mail", "This is a warning only. We will retry."),
    "Outlook vacation": plain("Automatisk svar: Ikke levert", "Borte.", "From: a@b.example\n"),
    "vacation": plain("Borte", "Varer blir ikke levert.", "Return-Path: <>\nFrom: a@b.example\n"),
    "vacation that mentions a failure": plain(
        "Away",
        "Goods could not be delivered.",
        "Return-Path: <>\nFrom: a@b.example\nAuto-Submitted: auto-replied\n",
    ),
    "iCloud vacation": HEADERS + b"X-Apple-Action: VACATION\n\nFerie.",
}


@pytest.mark.parametrize("name", BOUNCES)
def test_a_bounce_names_its_delivery_and_status(name: str) -> None:
    content, status = BOUNCES[name]
    assert understand(content) == Bounced(DELIVERY, status)
    assert understand(content.replace(b"\n", b"\r\n")) == Bounced(DELIVERY, status)


@pytest.mark.parametrize("name", OTHERS)
def test_other_automatic_mail_is_neither_a_bounce_nor_a_reply(name: str) -> None:
    assert understand(OTHERS[name]) is None


def test_the_id_of_the_bounce_itself_is_not_a_delivery() -> None:
    own = f"Message-ID: <{'b2' * 16}@mx.example>\n"
    assert understand(report("Action: failed\nStatus: 5.1.1", more=own)) is None


@pytest.mark.parametrize("sender", [b"nora@", b"postmaster@"])
def test_a_person_may_write_about_a_bounce(sender: bytes) -> None:
    attached = b"Content-Type: message/rfc822\n\n" + BOUNCES["standard"][0]
    body = multipart("mixed", text_part("Brevet ble ikke levert: 550 5.1.1"), attached)
    headers = HEADERS.replace(b"nora@", sender) + b"Precedence: normal\n"
    assert isinstance(understand(headers + body), Answered)
