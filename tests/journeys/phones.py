"""Read the SMS, calls and mail that the sandbox has received."""

from __future__ import annotations

import re
import ssl
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import httpx

from tests.support.waiting import until

_CODE = re.compile(r"(?<![-\w])(\d{6})\b")
"""A standalone six-digit code; the lookbehind excludes the end of a case number."""
NO_CERTIFICATES = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
"""An empty TLS context for loopback; otherwise httpx spends 40 ms per client loading CAs."""
_LINK = re.compile(r"https?://\S+")


@dataclass(frozen=True)
class Phones:
    """A client for the sandbox's message API."""

    sandbox_url: str

    def messages(self, to: str) -> list[dict[str, Any]]:
        """Return the messages to a number or address, newest first."""
        address = f"{self.sandbox_url}/api/messages"
        answer = httpx.get(address, params={"to": to}, verify=NO_CERTIFICATES)
        found: list[dict[str, Any]] = answer.raise_for_status().json()
        return found

    def next_to(self, to: str, seen: set[str], *, holding: str = "") -> dict[str, Any]:
        """Wait for a message that is not in `seen` and contains `holding`."""

        def look() -> dict[str, Any] | None:
            for message in self.messages(to):
                if message["id"] not in seen and holding in str(message["body"]):
                    return message
            return None

        found = until(look, what=f"a message holding {holding!r} to {to}")
        assert found is not None
        return found

    def reply_to(self, mail: dict[str, Any], eml: bytes) -> None:
        """Deliver a raw .eml to the portal as the recipient's reply to one of its mails.

        The sandbox replaces From, To and the thread headers, and leaves the rest unchanged.
        """
        assert mail["reply_to"], f"replies to {mail['subject']!r} do not reach a case"
        address = f"{self.sandbox_url}/api/messages/{mail['id']}/reply"
        httpx.post(address, content=eml, verify=NO_CERTIFICATES).raise_for_status()

    @contextmanager
    def refusing_mail_to(self, to: str) -> Iterator[None]:
        """Make the mail server refuse the address permanently while the block runs."""
        with httpx.Client(base_url=self.sandbox_url, verify=NO_CERTIFICATES) as sandbox:
            fault = {"target": "smtp", "mode": "undelivered", "to": to}
            sandbox.post("/api/faults", json=fault).raise_for_status()
            try:
                yield
            finally:
                sandbox.post("/api/faults", json={"target": "smtp", "mode": "none"})

    def ids(self, to: str) -> set[str]:
        """Return the ids of the recipient's current messages."""
        return {str(message["id"]) for message in self.messages(to)}

    @contextmanager
    def code_to(self, to: str) -> Iterator[Callable[[], str]]:
        """Yield a function that waits for the one-time code that the block triggers."""
        seen = self.ids(to)

        def code() -> str:
            message = until(lambda: self._coded(to, seen), what=f"a code to {to}")
            return str(message)

        yield code

    def _coded(self, to: str, seen: set[str]) -> str | None:
        for message in self.messages(to):
            match = _CODE.search(str(message["body"]))
            if message["id"] not in seen and match:
                return match[1]
        return None

    def link_to(self, to: str, seen: set[str]) -> str:
        """Wait for a mail that is not in `seen` and return its link."""

        def look() -> str | None:
            for message in self.messages(to):
                match = _LINK.search(str(message["body"]))
                if message["id"] not in seen and match:
                    return match[0]
            return None

        return str(until(look, what=f"a link to {to}"))
