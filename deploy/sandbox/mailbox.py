"""The sandbox's SMTP server, which accepts all email and stores it in the ledger."""

from email import message_from_bytes, policy
from email.message import EmailMessage

from aiosmtpd.smtp import SMTP, Envelope, Session

from .faults import Fault
from .ids import new_sid
from .mail_text import text_of_html
from .message import Attachment, Mail
from .parties import canonical
from .world import World

MAX_BYTES = 30 * 1024 * 1024
MAX_TEXT_LENGTH = 256 * 1024
"""The maximum number of characters stored for each body part."""
AT_RECIPIENT = {
    "undelivered": "550 5.1.1 Recipient address rejected: User unknown",
    "failed": "554 5.7.1 Relay access denied",
}


class Mailbox:
    """An aiosmtpd handler: one ledger entry per recipient."""

    def __init__(self, world: World) -> None:
        self._world = world

    def server(self) -> SMTP:
        """Create the SMTP protocol object for one connection."""
        return SMTP(
            self, data_size_limit=MAX_BYTES, enable_SMTPUTF8=True, ident="Sandkasse", timeout=60
        )

    async def handle_EHLO(  # noqa: N802 - aiosmtpd's name
        self,
        _server: SMTP,
        session: Session,
        _envelope: Envelope,
        hostname: str,
        responses: list[str],
    ) -> list[str]:
        """Advertise PIPELINING (RFC 2920), as most mail servers do."""
        session.host_name = hostname
        return [*responses[:-1], "250-PIPELINING", responses[-1]]

    async def handle_RCPT(  # noqa: N802 - aiosmtpd's name
        self, _server: SMTP, _session: Session, envelope: Envelope, address: str, _options: object
    ) -> str:
        """Accept a recipient, or simulate Postfix's unknown-user and relay-denied errors."""
        faults = (each for each in self._world.faults.active() if each.target == "smtp")
        if any(each.mode in AT_RECIPIENT for each in faults):
            fault = self._world.fault_for("smtp", canonical(address))
            if fault is not None:
                return AT_RECIPIENT[fault.mode]
        envelope.rcpt_tos.append(address)
        return "250 2.1.5 OK"

    async def handle_DATA(  # noqa: N802 - aiosmtpd's name
        self, _server: SMTP, _session: Session, envelope: Envelope
    ) -> str:
        fault = self._world.fault_for("smtp", canonical(envelope.rcpt_tos[0]))
        refusal = await _apply_fault(fault)
        if refusal is not None:
            return refusal
        if fault is None or fault.mode != "accept-then-drop":
            self._store(envelope)
        return "250 2.0.0 OK"

    def _store(self, envelope: Envelope) -> None:
        content = envelope.original_content or b""
        parsed = message_from_bytes(content, policy=policy.default)
        text, html = _part(parsed, "plain"), _part(parsed, "html")
        for recipient in envelope.rcpt_tos:
            mail = Mail(
                id=new_sid("EM"),
                to=canonical(recipient),
                sender=str(parsed["From"] or envelope.mail_from or ""),
                subject=str(parsed["Subject"] or ""),
                body=text if text is not None else text_of_html(html or ""),
                html=html,
                attachments=[_attachment(part) for part in parsed.iter_attachments()],
                status="delivered",
                stop=_unsubscribe_url(parsed),
                message_id=str(parsed["Message-ID"] or "").strip(),
                reply_to=str(parsed["Reply-To"] or ""),
            )
            self._world.ledger.add(mail)
            self._world.metrics.messages.labels("email").inc()


async def _apply_fault(fault: Fault | None) -> str | None:
    """Return the SMTP error reply (RFC 3463) for a fault, or None to accept the mail."""
    match fault.mode if fault is not None else None:
        case "429":
            return "450 4.7.1 Too many messages, try again later"
        case "500":
            return "554 5.3.0 Mail system failure"
        case "hang" if fault is not None:
            await fault.hold()
            return "451 4.3.2 System not accepting messages"
    return None


def _unsubscribe_url(message: EmailMessage) -> str:
    """Return the one-click unsubscribe URL (RFC 8058), or an empty string."""
    if message["List-Unsubscribe-Post"] != "List-Unsubscribe=One-Click":
        return ""
    return str(message["List-Unsubscribe"]).strip("<>")


def _part(message: EmailMessage, subtype: str) -> str | None:
    """Return the decoded plain or HTML body, or None if the mail has no such part."""
    part = message.get_body(preferencelist=(subtype,))
    if part is None:
        return None
    try:
        return str(part.get_content())[:MAX_TEXT_LENGTH]
    except LookupError, ValueError:
        payload = part.get_payload(decode=True)
        raw = payload if isinstance(payload, bytes) else b""
        return raw.decode("utf-8", errors="replace")[:MAX_TEXT_LENGTH]


def _attachment(part: EmailMessage) -> Attachment:
    payload = part.get_payload(decode=True)
    size = len(payload) if isinstance(payload, bytes) else len(part.as_bytes())
    return Attachment(name=part.get_filename() or part.get_content_type(), size=size)
