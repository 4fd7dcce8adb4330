"""Parse a mail into MIME parts, tolerating what real clients and servers get wrong."""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterator
from dataclasses import dataclass
from email.message import Message
from email.parser import BytesParser
from email.policy import Compat32
from urllib.parse import unquote_to_bytes

from services.chassis.text import clean_line
from services.notify.delivery.inbound.mail_charsets import decode, decode_words

MAX_PARTS, MAX_DEPTH, MAX_HEADERS = 1000, 30, 1000
MAX_HEADER = 4096
"""Characters read of one header: the standard library's parameter parser is quadratic."""
_PARAMETER = re.compile(r';\s{0,99}([\w*-]{1,40})\s{0,9}=\s{0,9}("(?:[^"\\]|\\.){0,999}"|[^;]*)')
_QUOTED_PAIR = re.compile(r'\\(["\\])')
_TOKEN = re.compile(r"[\w.+=&'%#!$/~@-]+")


class UnreadableMail(ValueError):
    """The mail exceeds the reader's limits. A retry cannot succeed."""


@dataclass(frozen=True)
class Part:
    """A mail, or one MIME part of it. An attached mail is a leaf."""

    message: Message

    def header(self, name: str) -> str:
        """Return the first header of that name as one decoded line; empty when there is none."""
        return clean_line(decode_words(self.message.get(name, "")))

    def addresses(self, *headers: str) -> list[str]:
        """Return all e-mail addresses in the given headers, in order.

        An address inside a display name is included, and precedes the actual address.
        """
        lines = (line for name in headers for line in self.message.get_all(name, []))
        return [address for line in lines for address in addresses_in(line)]

    def parameter(self, header: str, name: str) -> str:
        """Return a decoded header parameter, joining its RFC 2231 continuations."""
        found = {
            key.lower(): _unquote(value)
            for key, value in _PARAMETER.findall(self.message.get(header, ""))
        }
        sections = [f"{name}*{number}" for number in range(len(found) + 1)]
        keys = [key for each in sections for key in (each, f"{each}*") if key in found]
        content, label = b"", ""
        for key in [f"{name}*"] if f"{name}*" in found else keys:
            value = found[key]
            if key.endswith("*") and not content and value.count("'") > 1:
                label, _language, value = value.split("'", 2)
            content += unquote_to_bytes(value) if key.endswith("*") else value.encode()
        return clean_line(decode_words(clean_line(decode(content, label)) or found.get(name, "")))

    @property
    def media_type(self) -> str:
        """The media type in lower case. A multipart without a boundary counts as plain text."""
        declared = Message.get_content_type(self.message)
        is_broken = declared.startswith("multipart/") and not self.message.is_multipart()
        return "text/plain" if is_broken else declared

    @property
    def filename(self) -> str:
        """The part's file name; empty if it has none."""
        name = self.parameter("Content-Disposition", "filename")
        return name or self.parameter("Content-Type", "name")

    @property
    def children(self) -> list[Part]:
        """The direct sub-parts; empty for a leaf."""
        payload = self.message.get_payload() if self.message.is_multipart() else []
        return [Part(each) for each in payload if isinstance(each, Message)]

    @property
    def content(self) -> bytes:
        """The bytes of a leaf, with the transfer encoding undone."""
        payload = self.message.get_payload(decode=True)
        return payload if isinstance(payload, bytes) else b""

    @property
    def text(self) -> str:
        """The content of a leaf as text."""
        return decode(self.content, self.parameter("Content-Type", "charset"))

    def walk(self) -> Iterator[Part]:
        """Yield this part and all parts inside it, in order."""
        yield self
        for child in self.children:
            yield from child.walk()


def parse(content: bytes) -> Part:
    """Parse a raw mail. Raises UnreadableMail if it exceeds the limits."""
    parts = 0

    class Limited(_Message):
        depth = 0

        def attach(self, payload: Message | str) -> None:
            nonlocal parts
            parts += 1
            if parts > MAX_PARTS or self.depth >= MAX_DEPTH:
                raise UnreadableMail("too many MIME parts, or nested too deeply")
            if isinstance(payload, Limited):
                payload.depth = self.depth + 1
            super().attach(payload)

    parser = BytesParser(Limited, policy=_Policy())
    return Part(parser.parsebytes(content.removeprefix(codecs.BOM_UTF8).lstrip(b"\r\n")))


def addresses_in(text: str) -> list[str]:
    """Return everything in the text that has the form of an e-mail address."""
    return [token.strip("'.") for token in _TOKEN.findall(text) if "@" in token[1:-1]]


def _unquote(value: str) -> str:
    value = value.strip()
    return _QUOTED_PAIR.sub(r"\1", value[1:-1]) if value[:1] == value[-1:] == '"' else value


class _Policy(Compat32):
    def header_fetch_parse(self, name: str, value: str) -> str:
        """Return the header unfolded, with raw 8-bit text decoded."""
        del name
        raw = value[:MAX_HEADER].encode("utf-8", "surrogateescape")
        return decode(raw.replace(b"\r", b"").replace(b"\n", b"")).strip()


class _Message(Message):
    def set_raw(self, name: str, value: str) -> None:
        """Add a header. Raises UnreadableMail if there are too many."""
        if len(self) >= MAX_HEADERS:
            raise UnreadableMail("too many headers")
        super().set_raw(name, value)

    def get_content_type(self) -> str:
        """Hide `message/*` from the parser, so that an attached mail retains its exact bytes."""
        declared = super().get_content_type()
        return "application/octet-stream" if declared.startswith("message/") else declared

    def get_boundary(self, failobj: object = None) -> str | None:  # type: ignore[override]  # the parser passes no default
        """Use the tolerant parameter parser: the standard one raises on broken RFC 2231."""
        del failobj
        declared = _PARAMETER.findall(self.get("Content-Type", ""))
        plain = (_unquote(value).rstrip() for key, value in declared if key.lower() == "boundary")
        return next(plain, "") or Part(self).parameter("Content-Type", "boundary") or None
