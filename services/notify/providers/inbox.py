"""The portal's own mailbox, read over IMAP (RFC 3501)."""

from __future__ import annotations

import imaplib
import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from services.notify.settings import MailboxAccount

TIMEOUT_SECONDS = 10.0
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
        """In bytes; 0 when another session has removed the mail."""
        lines = (each for each in self._run("FETCH", uid, "(RFC822.SIZE)") if each)
        found = _SIZE.search(b" ".join(lines))
        return int(found[1]) if found else 0

    def read(self, uid: str, *, only_headers: bool = False) -> bytes | None:
        """Return None when another session has removed the mail."""
        answer = self._run("FETCH", uid, f"(BODY.PEEK[{'HEADER' if only_headers else ''}])")
        return next((each[1] for each in answer if isinstance(each, tuple)), None)

    def delete(self, uid: str) -> None:
        """Mark the mail; the server removes it when a session closes."""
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
def open_inbox(account: MailboxAccount) -> Iterator[Inbox]:
    """Log in and select INBOX. Raises OSError or `imaplib.IMAP4.error`."""
    kind = imaplib.IMAP4_SSL if account.encrypted else imaplib.IMAP4
    with kind(account.host, account.port, timeout=TIMEOUT_SECONDS) as server:
        server.login(account.user, account.password.get_secret_value())
        server.select("INBOX")
        yield Inbox(server)
        server.close()
