"""The subset of IMAP4rev1 (RFC 3501) needed to read, flag and delete mail in one INBOX.

Anything else, literals in commands included, is answered with BAD.
"""

import asyncio
import hmac
import re
from collections.abc import Iterator
from contextlib import closing, suppress

from .portal_mailbox import PortalMailbox, StoredMail
from .settings import Inbox

FLAGS = {name.upper(): f"\\{name}" for name in ("Answered", "Flagged", "Deleted", "Seen", "Draft")}
_ARGUMENT = re.compile(r'"((?:[^"\\]|\\.)*)"?|([^\s()]+)')
_END_OF_HEADERS = re.compile(rb"\r?\n\r?\n")


class _Refused(Exception):
    """A valid command that cannot be carried out: the NO response."""


async def serve_imap(
    mailbox: PortalMailbox,
    account: Inbox,
    reader: asyncio.StreamReader,
    writer: asyncio.StreamWriter,
) -> None:
    """Serve one connection until the client logs out or disconnects."""
    session = _Session(mailbox, account)
    with closing(writer), suppress(ConnectionError, ValueError):  # ValueError: an overlong line
        writer.write(b"* OK Sandkasse\r\n")
        while session.state != "logout" and (line := await reader.readline()):
            writer.write(session.answer(line.decode(errors="replace")))
            await writer.drain()


class _Session:
    def __init__(self, mailbox: PortalMailbox, account: Inbox) -> None:
        self.state = "not authenticated"
        self._mailbox, self._account = mailbox, account
        self._selected: list[StoredMail] = []
        self._is_read_only = False

    def answer(self, line: str) -> bytes:
        """Return the untagged responses to a command, and then its tagged result."""
        words = [atom or re.sub(r"\\(.)", r"\1", text) for text, atom in _ARGUMENT.findall(line)]
        tag, *command = words or ["*"]
        try:
            untagged, result = list(self._run(command[0].upper(), command[1:])), "OK completed"
        except _Refused as refusal:
            untagged, result = [], f"NO {refusal}"
        except LookupError, ValueError:
            untagged, result = [], "BAD unknown command, wrong state or invalid arguments"
        return b"".join(b"* %b\r\n" % each for each in untagged) + f"{tag} {result}\r\n".encode()

    def _run(self, command: str, arguments: list[str]) -> Iterator[bytes]:
        match command, self.state:
            case "CAPABILITY", _:
                yield b"CAPABILITY IMAP4rev1"
            case "NOOP", _:
                pass
            case "LOGOUT", _:
                self.state = "logout"
                yield b"BYE"
            case "LOGIN", "not authenticated":
                self._log_in(arguments)
            case "SELECT" | "EXAMINE", "authenticated" | "selected":
                self._is_read_only = command == "EXAMINE"
                yield from self._select(arguments[0])
            case "CLOSE", "selected":
                mails = self._mailbox.mails
                mails[:] = [
                    mail for mail in mails if self._is_read_only or "\\Deleted" not in mail.flags
                ]
                self.state = "authenticated"
            case "UID", "selected":
                yield from self._on_mails(arguments[0].upper(), arguments[1:], by_uid=True)
            case _, "selected":
                yield from self._on_mails(command, arguments, by_uid=False)
            case _:
                raise LookupError(command)

    def _log_in(self, arguments: list[str]) -> None:
        user, password = arguments
        is_right = hmac.compare_digest(password.encode(), self._account.password.encode())
        if user != self._account.user or not is_right:
            raise _Refused("wrong user name or password")
        self.state = "authenticated"

    def _select(self, name: str) -> Iterator[bytes]:
        self.state = "authenticated"
        if name.upper() != "INBOX":
            raise _Refused("no such mailbox")
        self.state, self._selected = "selected", list(self._mailbox.mails)
        flags = " ".join(FLAGS.values())
        yield f"FLAGS ({flags})".encode()
        yield b"%d EXISTS" % len(self._selected)
        yield b"0 RECENT"
        yield f"OK [PERMANENTFLAGS ({flags})] flags are stored".encode()
        yield b"OK [UIDVALIDITY %d] UIDs are valid" % self._mailbox.validity
        yield b"OK [UIDNEXT %d] next UID" % self._mailbox.next_uid

    def _on_mails(self, command: str, arguments: list[str], *, by_uid: bool) -> Iterator[bytes]:
        numbered = list(enumerate(self._selected, start=1))
        mails = {mail.uid if by_uid else number: (number, mail) for number, mail in numbered}
        words = [each.upper() for each in arguments]
        if command == "SEARCH":
            found = (key for key, (_, mail) in mails.items() if _matches(mail, words))
            yield b"SEARCH" + b"".join(b" %d" % key for key in found)
            return
        if command not in ("FETCH", "STORE"):
            raise LookupError(command)
        if command == "STORE" and self._is_read_only:
            raise _Refused("the mailbox is read-only")
        for key in _sequence_set(words[0], list(mails)):
            number, mail = mails[key]
            items = _store(mail, words[1], words[2:]) if command == "STORE" else words[1:]
            if items:
                named = dict.fromkeys(["UID", *items] if by_uid else items)
                yield b"%d FETCH (%b)" % (number, b" ".join(_fetch(mail, each) for each in named))


def _sequence_set(text: str, existing: list[int]) -> list[int]:
    last = str(max(existing, default=0))
    ranges = [sorted(map(int, each.split(":"))) for each in text.replace("*", last).split(",")]
    return [key for key in existing if any(ends[0] <= key <= ends[-1] for ends in ranges)]


def _matches(mail: StoredMail, keys: list[str]) -> bool:
    return all(
        key == "ALL" or (FLAGS[key.removeprefix("UN")] in mail.flags) != key.startswith("UN")
        for key in keys
    )


def _store(mail: StoredMail, operation: str, names: list[str]) -> list[str]:
    """Change the flags; returns the data items to report."""
    flags = {FLAGS[name.removeprefix("\\")] for name in names}
    results = {"FLAGS": flags, "+FLAGS": mail.flags | flags, "-FLAGS": mail.flags - flags}
    mail.flags = results[operation.removesuffix(".SILENT")]
    return [] if operation.endswith(".SILENT") else ["FLAGS"]


def _fetch(mail: StoredMail, item: str) -> bytes:
    values = {"UID": mail.uid, "RFC822.SIZE": len(mail.content)}
    if item in values:
        return f"{item} {values[item]}".encode()
    if item == "FLAGS":
        return f"FLAGS ({' '.join(sorted(mail.flags))})".encode()
    end = _END_OF_HEADERS.search(mail.content)
    sections = {"BODY[]": mail.content, "BODY[HEADER]": mail.content[: end.end() if end else None]}
    name = item.replace(".PEEK", "")
    content = sections[name]
    if name == item:
        mail.flags.add("\\Seen")
    return b"%b {%d}\r\n%b" % (name.encode(), len(content), content)
