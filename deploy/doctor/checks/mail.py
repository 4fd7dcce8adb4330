"""Checks of the SMTP server and IMAP mailbox, using notify's own code. No mail is sent."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress

from pydantic import SecretStr

from deploy.doctor.check import Problem
from services.notify.delivery.providers import mail_oauth
from services.notify.delivery.providers.imap import open_inbox
from services.notify.delivery.providers.mail_tls import LoginFailed
from services.notify.delivery.providers.smtp_session import open_session, send_envelope
from services.notify.delivery.rules.outcome import AccountFault, NotTaken, Refused
from services.notify.settings import MailSettings, mail_settings, mailbox


def check_smtp() -> Iterator[Problem]:
    """Log in to the SMTP server and check that it accepts MAIL_FROM as sender and recipient."""
    settings = mail_settings()
    sender, server = settings.mail_from, f"{settings.smtp_host}:{settings.smtp_port}"
    if not (sender.isascii() and sender.isprintable() and "@" in sender):
        yield Problem("not_an_address")
        return
    if settings.smtp_user and (problem := _token_problem(settings, settings.smtp_password)):
        yield problem
        return
    try:
        session = open_session(settings)
    except LoginFailed as failure:
        yield _problem(failure.outcome, server)
        return
    with closing(session):
        refusal = send_envelope(session, sender, sender, with_data=False)
        with suppress(OSError):
            session.quit()
    if isinstance(refusal, Refused):
        yield Problem("no_mailbox", {"reply": refusal.problem}, "warning")
    elif refusal:
        yield _problem(refusal, server)
    elif _needs_send_as(settings):
        yield Problem("send_as_unknown", level="warning")


def check_imap() -> Iterator[Problem]:
    """Log in, and open INBOX read-only."""
    account, settings = mailbox(), mail_settings()
    if account is None:
        yield Problem("not_set", level="warning")
        return
    if problem := _token_problem(settings, account.password):
        yield problem
        return
    try:
        with open_inbox(account, settings, read_only=True) as inbox:
            flagged = inbox.count_set_aside()
    except LoginFailed as failure:
        yield _problem(failure.outcome, f"{account.host}:{account.port}")
        return
    if flagged:
        yield Problem("set_aside", {"number": str(flagged)}, "warning")


def _token_problem(settings: MailSettings, password: SecretStr) -> Problem | None:
    """Request the OAuth token, if one is used, and return the problem if that fails.

    This separates faults of the token server from those of the mail server.
    """
    if not settings.uses_oauth(password):
        return None
    try:
        mail_oauth.xoauth2("", settings)
    except LoginFailed as failure:
        cause = failure.outcome.problem
        if cause == "secret expired":
            return Problem("mail_secret_expired")
        if cause.startswith("oauth "):
            return Problem("mail_token_refused", {"reply": cause.removeprefix("oauth ")})
        if isinstance(failure.outcome, AccountFault) and failure.outcome.setting == "MAIL_CA":
            return _problem(failure.outcome, settings.mail_oauth.token_url)
        return Problem("mail_token_not_reached", {"server": settings.mail_oauth.token_url})
    return None


def _problem(outcome: NotTaken, server: str) -> Problem:
    """Convert a send failure to a problem that names the faulty setting or the cause."""
    setting = outcome.setting if isinstance(outcome, AccountFault) else ""
    values = {"server": server, "setting": setting, "reply": outcome.problem.removeprefix("smtp ")}
    if outcome.problem.startswith("smtp "):
        return Problem(f"refused_{setting.lower() or 'for_now'}", values)
    if outcome.problem.startswith("certificate"):
        return Problem(f"mail_{outcome.problem.replace(' ', '_')}", values)
    if setting == mail_oauth.SETTING and outcome.problem != "no login method":
        return Problem("refused_mail_oauth", values)
    return Problem(outcome.problem.replace(" ", "_"), values)


def _needs_send_as(settings: MailSettings) -> bool:
    """Return whether Exchange Online's Send As permission is needed; it is only checked after
    DATA.
    """
    is_exchange_online = settings.smtp_host.lower().endswith(".office365.com")
    return is_exchange_online and settings.smtp_user.lower() != settings.mail_from.lower()
