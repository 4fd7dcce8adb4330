"""The portal's own mailbox, read over IMAP (RFC 3501)."""

from __future__ import annotations

import imaplib
import re
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import Any

from services.notify.delivery.providers import mail_oauth
from services.notify.delivery.providers.mail_tls import (
    NO_ENCRYPTION,
    NOT_REACHED,
    LoginFailed,
    connection_failure,
    tls_context,
)
from services.notify.delivery.rules.outcome import AccountFault
from services.notify.settings import MailboxAccount, MailSettings

TIMEOUT_SECONDS = 10.0
SETTING = "INBOX"
LOGIN_REFUSED, NO_INBOX = "login refused", "mailbox not opened"
_SIZE = re.compile(rb"RFC822\.SIZE (\d{1,19})")


class Inbox:
    """One IMAP session. Mails are named by UID, which other sessions cannot change.

    Every method raises OSError or `imaplib.IMAP4.error` when the server fails; a retry is safe.
    """

    def __init__(self, server: imaplib.IMAP4) -> None:
        self._server = server

    def waiting(self) -> list[str]:
        """Return the mails to process, oldest first."""
        return self._search("UNFLAGGED")

    def count_set_aside(self) -> int:
        """Return how many mails are waiting for an operator."""
        return len(self._search("FLAGGED"))

    def size(self, uid: str) -> int:
        """Return a mail's size in bytes, or 0 if another session has removed it."""
        lines = (each for each in self._run("FETCH", uid, "(RFC822.SIZE)") if each)
        found = _SIZE.search(b" ".join(lines))
        return int(found[1]) if found else 0

    def read(self, uid: str, *, only_headers: bool = False) -> bytes | None:
        """Return a mail's raw content, or None if another session has removed it."""
        answer = self._run("FETCH", uid, f"(BODY.PEEK[{'HEADER' if only_headers else ''}])")
        return next((each[1] for each in answer if isinstance(each, tuple)), None)

    def delete(self, uid: str) -> None:
        """Mark the mail as deleted; the server removes it when a session closes."""
        self._run("STORE", uid, "+FLAGS.SILENT", "(\\Deleted)")

    def set_aside(self, uid: str) -> None:
        """Flag the mail. It is skipped until an operator removes the flag."""
        self._run("STORE", uid, "+FLAGS.SILENT", "(\\Flagged)")

    def _search(self, key: str) -> list[str]:
        found = b" ".join(filter(None, self._run("SEARCH", "UNDELETED", key)))
        return sorted(found.decode().split(), key=int)

    def _run(self, command: str, *arguments: str) -> list[Any]:
        status, answer = self._server.uid(command, *arguments)
        if status != "OK":
            raise imaplib.IMAP4.error(f"{command} was answered with {status}")
        return answer


@contextmanager
def open_inbox(
    account: MailboxAccount, settings: MailSettings, *, read_only: bool = False
) -> Iterator[Inbox]:
    """Log in and select INBOX. Raises LoginFailed on entering."""
    with ExitStack() as stack:
        try:
            server = _connect(account, settings)
            stack.callback(_disconnect, server)
            if not account.encrypted and settings.environment == "production":
                with _refusal_means(NO_ENCRYPTION, SETTING):
                    server.starttls(tls_context(settings.mail_ca))
            _log_in(server, account, settings, read_only=read_only)
        except (OSError, imaplib.IMAP4.error) as error:
            raise connection_failure(error, host=SETTING, mode=SETTING) from error
        yield Inbox(server)
        server.close()


def _connect(account: MailboxAccount, settings: MailSettings) -> imaplib.IMAP4:
    if not account.encrypted:
        return imaplib.IMAP4(account.host, account.port, timeout=TIMEOUT_SECONDS)
    context = tls_context(settings.mail_ca)
    return imaplib.IMAP4_SSL(
        account.host, account.port, ssl_context=context, timeout=TIMEOUT_SECONDS
    )


def _disconnect(server: imaplib.IMAP4) -> None:
    with suppress(OSError):
        try:
            server.logout()
        except OSError, imaplib.IMAP4.error:
            server.shutdown()


def _log_in(
    server: imaplib.IMAP4, account: MailboxAccount, settings: MailSettings, *, read_only: bool
) -> None:
    """Log in to the IMAP server and select INBOX; a refusal of either is an account fault.

    Exchange Online accepts a token without rights to the mailbox, and then refuses SELECT.
    """
    user, password = account.user, account.password.get_secret_value()
    uses_oauth = settings.uses_oauth(account.password)
    setting = mail_oauth.SETTING if uses_oauth else SETTING
    try:
        with _refusal_means(LOGIN_REFUSED, setting):
            if uses_oauth:
                _authenticate(server, "XOAUTH2", mail_oauth.xoauth2(user, settings))
            elif (user + password).isascii():
                server.login(user, password)
            else:
                _authenticate(server, "PLAIN", f"\0{user}\0{password}".encode())
        with _refusal_means(NO_INBOX, setting):
            status, answer = server.select("INBOX", read_only)
            if status != "OK":
                raise imaplib.IMAP4.error(answer)
    except LoginFailed:
        if uses_oauth:
            mail_oauth.discard_token(settings)
        raise


def _authenticate(server: imaplib.IMAP4, mechanism: str, response: bytes) -> None:
    """Authenticate with SASL. A second challenge describes an error and gets an empty response."""
    responses = iter([response])
    server.authenticate(mechanism, lambda _challenge: next(responses, b""))


@contextmanager
def _refusal_means(problem: str, setting: str) -> Iterator[None]:
    """Raise NO or BAD as an account fault, unless it reports an outage (RFC 5530)."""
    try:
        yield
    except imaplib.IMAP4.error as error:
        is_lost = isinstance(error, imaplib.IMAP4.abort) and problem != NO_ENCRYPTION
        is_outage = is_lost or "[UNAVAILABLE]" in str(error)
        raise LoginFailed(NOT_REACHED if is_outage else AccountFault(problem, setting)) from error
