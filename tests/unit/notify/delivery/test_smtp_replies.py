"""Classification of real SMTP replies. Only a recipient error marks the address as bounced."""

from __future__ import annotations

import pytest

from services.notify.delivery.rules.outcome import AccountFault, NotTaken, Refused
from services.notify.delivery.rules.smtp_replies import (
    Stage,
    classify_bounce,
    classify_login,
    classify_reply,
)

STORE = "STOREDRV.Submission.Exception"


def blamed(outcome: NotTaken | Refused) -> str:
    """Return the cause of a failure: a setting's name, `address`, `message` or `retry`."""
    if isinstance(outcome, AccountFault):
        return outcome.setting
    if isinstance(outcome, Refused):
        return "address" if outcome.bad_address else "message"
    return "retry"


@pytest.mark.parametrize(
    ("stage", "reply", "expected"),
    [
        ("greeting", "554 No SMTP service here", "SMTP_HOST"),
        ("greeting", "421 4.3.2 Service not available", "retry"),
        ("mail", "530 5.7.0 Must issue a STARTTLS command first", "SMTP_USER"),
        ("mail", "530 5.7.57 Client not authenticated to send mail", "SMTP_USER"),
        ("mail", "550 Invalid sender", "MAIL_FROM"),
        ("mail", "451 4.3.0 Temporary lookup failure", "retry"),
        ("mail", "421 4.4.2 Message submission rate for this client has exceeded", "SMTP_USER"),
        ("rcpt", "554 5.7.1 Access denied", "SMTP_USER"),
        ("rcpt", "554 5.7.1 <a@b.example>: Relay access denied", "SMTP_USER"),
        ("rcpt", "454 4.7.1 <a@b.example>: Relay access denied", "SMTP_USER"),
        ("rcpt", "550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain", "SMTP_USER"),
        ("rcpt", "550 relay not permitted", "SMTP_USER"),
        ("rcpt", "553 5.7.1 <p@v.example>: Sender address rejected: not owned by", "MAIL_FROM"),
        ("rcpt", "550 5.1.8 Access denied, bad outbound sender", "MAIL_FROM"),
        ("rcpt", "550 5.1.1 <a@b.example>: Recipient address rejected: User unknown", "address"),
        ("rcpt", "550 5.1.1 User unknown in relay recipient table", "address"),
        ("rcpt", "550 5.1.1 <spf@relay.example>: rejected", "address"),
        ("rcpt", "550 5.4.1 Recipient address rejected: Access denied", "address"),
        ("rcpt", "501 5.1.3 Invalid address", "address"),
        ("rcpt", "550 Unrouteable address", "address"),
        ("rcpt", "550 Blocked by policy", "message"),
        ("rcpt", "554 5.7.1 <a@b.example>: Recipient address rejected: Access denied", "SMTP_USER"),
        ("rcpt", "554 5.7.1 <a@b.example>: Recipient address rejected: Members only", "message"),
        ("rcpt", "552 5.2.2 Mailbox full", "message"),
        ("rcpt", "450 4.2.0 Greylisted", "retry"),
        ("data", "554 5.2.252 SendAsDenied; a@v.example not allowed to send as", "MAIL_FROM"),
        ("data", "550 5.7.60 SMTP; Client does not have permissions to send as", "MAIL_FROM"),
        ("data", f"554 5.2.0 {STORE}:SubmissionQuotaExceededException", "SMTP_USER"),
        ("data", f"554 5.2.2 mailbox full; {STORE}:QuotaExceededException.Mapi", "SMTP_USER"),
        ("data", "432 4.3.2 Concurrent connections limit exceeded.", "SMTP_USER"),
        ("data", "550 5.4.5 Daily user sending limit exceeded.", "SMTP_USER"),
        ("data", "552 5.3.4 Message size exceeds fixed limit", "message"),
        ("data", "550 5.7.1 Message content rejected", "message"),
        ("data", "554 Transaction failed", "message"),
    ],
)
def test_a_reply_is_classified_by_stage_and_status(stage: Stage, reply: str, expected: str) -> None:
    assert blamed(classify_reply(stage, int(reply[:3]), reply[4:])) == expected


def test_a_server_that_takes_no_passwords_points_to_oauth() -> None:
    basic = "5.7.30 Basic authentication is not supported for Client Submission."
    assert classify_login(550, basic, "SMTP_PASSWORD") == AccountFault(
        "smtp 550 5.7.30", "MAIL_OAUTH"
    )


@pytest.mark.parametrize(
    ("status", "diagnostic", "expected"),
    [
        ("5.1.1", "", "address"),
        ("5.1.10", "RESOLVER.ADR.RecipientNotFound", "address"),
        ("5.4.4", "Host or domain name not found", "address"),
        ("5.0.0", "I've given up.", "address"),
        ("5.0.0", "550 Your message looks like spam", "message"),
        ("5.0.0", "550-5.7.26 Unauthenticated email is not accepted", "MAIL_FROM"),
        ("5.7.1", "550 5.7.1 rejected by DMARC policy", "MAIL_FROM"),
        ("5.7.23", "", "MAIL_FROM"),
        ("5.7.509", "", "MAIL_FROM"),
        ("5.7.708", "", "MAIL_FROM"),
        ("5.1.8", "Access denied, bad outbound sender", "MAIL_FROM"),
        ("5.1.90", "", "SMTP_USER"),
        ("5.2.2", "Submission quota exceeded", "SMTP_USER"),
        ("5.2.2", "Mailbox full", "message"),
        ("5.7.1", "Unable to relay", "message"),
        ("5.7.133", "Sender not authenticated for group", "message"),
        ("4.4.1", "Connection timed out", "message"),
    ],
)
def test_a_bounce_is_classified(status: str, diagnostic: str, expected: str) -> None:
    assert blamed(classify_bounce(status, diagnostic)) == expected
