"""Send e-mail over SMTP. If the connection drops after the data, the outcome is `Unknown`."""

from __future__ import annotations

import smtplib
from binascii import b2a_qp
from contextlib import suppress
from datetime import datetime, timedelta
from email.header import Header
from email.utils import format_datetime, formataddr
from threading import BoundedSemaphore

from services.chassis import clock
from services.notify.delivery.messages.rendering import Mail
from services.notify.delivery.providers.mail_tls import NOT_REACHED, LoginFailed
from services.notify.delivery.providers.smtp_session import open_session, send_envelope
from services.notify.delivery.rules.outcome import (
    NOT_AN_ADDRESS,
    Accepted,
    AccountFault,
    Outcome,
    Refused,
    Unknown,
)
from services.notify.delivery.rules.smtp_replies import classify_reply
from services.notify.settings import MailSettings

EOL = "\r\n"
KEEP_OPEN_SECONDS = 5.0
"""How long an idle SMTP connection stays open. Servers close theirs after minutes."""
WAIT_SECONDS = 15.0
"""How long to wait for a free SMTP connection."""
LOGIN_BACKOFF = timedelta(seconds=5)
"""The pause after a rejected login, so that concurrent workers do not each repeat it."""


class MailClient:
    """A pooled SMTP client. A connection is reused while the server accepts every mail on it."""

    def __init__(self, settings: MailSettings) -> None:
        self._settings = settings
        self._idle: list[tuple[float, smtplib.SMTP]] = []
        """Open connections, and when each was last used."""
        self._connections = BoundedSemaphore(settings.smtp_connections)
        self._rejected: tuple[AccountFault, datetime] | None = None

    def send(self, to: str, mail: Mail, *, delivery_id: str, sender: str) -> Outcome:
        """Submit the mail. A retry has the same Message-ID, so mail clients show it once."""
        if not self._settings.mail_from.isascii():
            return AccountFault(NOT_AN_ADDRESS, "MAIL_FROM")
        try:
            to = _encode_domain(to)
        except ValueError:
            return Refused(NOT_AN_ADDRESS, bad_address=True)
        try:
            letter = self._letter(to, mail, delivery_id, sender)
        except ValueError:
            return Refused("cannot be made: a header has a line break")
        if not self._connections.acquire(timeout=WAIT_SECONDS):
            return NOT_REACHED
        try:
            return self._submit(to, letter)
        finally:
            self._connections.release()

    def close_idle(self, seconds: float = KEEP_OPEN_SECONDS) -> None:
        """Close the connections that have been idle for at least `seconds`."""
        latest = clock.monotonic() - seconds
        rested = [server for used_at, server in self._idle if used_at <= latest]
        self._idle = [entry for entry in self._idle if entry[0] > latest]
        for server in rested:
            _quit(server)

    def _submit(self, to: str, letter: bytes) -> Outcome:
        if self._idle:
            _, server = self._idle.pop()
            if send_envelope(server, self._settings.mail_from, to) is None:
                return self._hand_over(server, letter)
            server.close()  # the session or its token may have expired; retry on a new one
        if self._rejected and clock.now() < self._rejected[1]:
            return self._rejected[0]
        try:
            server = open_session(self._settings)
        except LoginFailed as failure:
            if isinstance(failure.outcome, AccountFault):
                self._rejected = failure.outcome, clock.now() + LOGIN_BACKOFF
            return failure.outcome
        if refusal := send_envelope(server, self._settings.mail_from, to):
            server.close()
            return refusal
        return self._hand_over(server, letter)

    def _hand_over(self, server: smtplib.SMTP, letter: bytes) -> Outcome:
        outcome = _send_data(server, letter)
        if isinstance(outcome, Accepted):
            self._idle.append((clock.monotonic(), server))
        else:
            _quit(server)
        return outcome

    def _letter(self, to: str, mail: Mail, delivery_id: str, sender: str) -> bytes:
        """Build a multipart/alternative message (RFC 2046, 5.1.4).

        Built by hand, because the standard library's classes dominated the time per mail. Raises
        ValueError for a header that contains a line break.
        """
        domain = self._settings.mail_from.rpartition("@")[2]
        boundary = f"=_{delivery_id}"  # quoted-printable never holds `=_`
        headers = {
            "From": formataddr((sender, self._settings.mail_from)),
            "To": to,
            "Subject": mail.subject,
            "Date": format_datetime(clock.now()),
            "Message-ID": f"<{delivery_id}@{domain}>",
            "Auto-Submitted": "auto-generated",
            **(_unsubscribe_headers(mail.stop) if mail.stop else {}),
            **({"Reply-To": mail.reply_to} if mail.reply_to else {}),
            "MIME-Version": "1.0",
            "Content-Type": f'multipart/alternative; boundary="{boundary}"',
        }
        lines = [
            *(_header(name, value) for name, value in headers.items()),
            "",
            f"--{boundary}",
            _part("plain", mail.text),
            f"--{boundary}",
            _part("html", mail.html),
            f"--{boundary}--",
            "",
        ]
        return EOL.join(lines).encode()


def _unsubscribe_headers(address: str) -> dict[str, str]:
    """Return the one-click unsubscribe headers (RFC 8058)."""
    return {
        "List-Unsubscribe": f"<{address}>",
        "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
    }


def _header(name: str, value: str) -> str:
    if "\r" in value or "\n" in value:
        raise ValueError(f"{name} contains a line break")
    if not value.isascii():
        value = Header(value, "utf-8", header_name=name).encode(linesep=EOL)
    return f"{name}: {value}"


def _part(kind: str, text: str) -> str:
    lines = text.replace(EOL, "\n").replace("\r", "\n")
    encoded = b2a_qp(lines.encode()).decode().replace("\n", EOL)
    content_type = f'Content-Type: text/{kind}; charset="utf-8"'
    return EOL.join([content_type, "Content-Transfer-Encoding: quoted-printable", "", encoded])


def _encode_domain(address: str) -> str:
    """IDNA-encode the domain: `post@rør.example` -> `post@xn--rr-lka.example`.

    Raises ValueError.
    """
    mailbox, at, domain = address.rpartition("@")
    if not (mailbox.isascii() and address.isprintable()):
        raise ValueError(NOT_AN_ADDRESS)
    return mailbox + at + domain.encode("idna").decode()


def _send_data(server: smtplib.SMTP, letter: bytes) -> Outcome:
    """Send the message data with dot-stuffing (RFC 5321, 4.5.2) and classify the reply."""
    try:
        server.send(letter.replace(b"\r\n.", b"\r\n..") + b".\r\n")
        code, text = server.getreply()
    except smtplib.SMTPException, OSError:
        return Unknown("answer lost")
    if code >= 400:
        return classify_reply("data", code, text.decode(errors="replace"))
    return Accepted("", "sent")


def _quit(server: smtplib.SMTP) -> None:
    with suppress(smtplib.SMTPException, OSError):
        server.quit()
    server.close()
