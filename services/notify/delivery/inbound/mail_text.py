"""Split a mail into its body text and its files. Every leaf part becomes one or the other."""

from __future__ import annotations

import mimetypes
import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice

from services.chassis.text import clean_text
from services.notify.delivery.inbound.mail_html import html_to_text
from services.notify.delivery.inbound.mail_parts import MAX_PARTS, Part, UnreadableMail

MAX_TEXT = 500_000
"""Characters of a body, markup included. The limit bounds the time that one mail can take."""
_EMBEDDED_IMAGE = re.compile(r"""(?<=src=["'])data:(image/\w{1,9});base64,([\w+/=\r\n]*)""")
_TEXT_AFTER_ATTACHMENT = re.compile(r"ATT\d{5}\.(?:txt|html?)")
"""Exchange turns body text that follows an attachment into a file with such a name."""
_BODY_TYPES = ("text/plain", "text/html")
_EXTENSIONS = {"message/rfc822": ".eml", "message/global": ".eml", "image/jpg": ".jpg"}


@dataclass(frozen=True)
class MailedFile:
    """An attached or inline file, or a mail forwarded as an attachment."""

    filename: str
    content: bytes


def body_text(mail: Part) -> str:
    """Return the text of all body parts in order, quotes included. Raises UnreadableMail."""
    sources = [(part, _EMBEDDED_IMAGE.sub("", part.text)) for part in _body_parts(mail)]
    if sum(len(source) for _, source in sources) > MAX_TEXT:
        raise UnreadableMail("too much text")
    text = "\n".join(filter(None, (_plain(part, source) for part, source in sources)))
    # The full stop protects the space that escapes a leading `>` from being trimmed.
    return clean_text(f".{text}")[1:]


def files(mail: Part) -> list[MailedFile]:
    """Return every file, inline ones included: a pasted photo looks the same as a logo."""
    found = [(part.filename, part.media_type, part.content) for part in _file_parts(mail)]
    for part in mail.walk():
        if part.media_type == "text/html" and _is_body(part):
            found += _embedded_images(part.text)
    return [
        MailedFile(_with_extension(name or f"vedlegg-{number}", media_type), content)
        for number, (name, media_type, content) in enumerate(found, start=1)
    ]


def _embedded_images(html: str) -> Iterator[tuple[str, str, bytes]]:
    for image in islice(_EMBEDDED_IMAGE.finditer(html), MAX_PARTS):
        with suppress(ValueError):
            yield "", image[1], b64decode(f"{image[2]}==")


def _body_parts(part: Part) -> list[Part]:
    """Return the non-blank MIME parts of the body, preferring plain text among alternatives."""
    if part.media_type == "multipart/alternative":
        versions = sorted(part.children, key=lambda each: each.media_type != "text/plain")
        return next(filter(None, map(_body_parts, versions)), [])
    if children := part.children:
        return [each for child in children for each in _body_parts(child)]
    return [part] if _is_body(part) and part.text.strip() else []


def _plain(part: Part, text: str) -> str:
    if part.media_type == "text/html":
        return html_to_text(text)
    if part.parameter("Content-Type", "format").lower() == "flowed":
        return _unflow(text, delete_space=part.parameter("Content-Type", "delsp").lower() == "yes")
    return text


def _unflow(text: str, *, delete_space: bool) -> str:
    """Join the soft line breaks of `format=flowed` (RFC 3676)."""
    paragraphs: list[list[str]] = []
    open_depth = None
    for line in text.splitlines():
        words = line.lstrip(">")
        depth, words = len(line) - len(words), words.removeprefix(" ")
        if depth != open_depth:
            escape = " " if depth or words.startswith(">") else ""
            paragraphs.append([">" * depth, escape])
        is_soft = words.endswith(" ") and words != "-- "
        paragraphs[-1].append(words[:-1] if is_soft and delete_space else words)
        open_depth = depth if is_soft else None
    return "\n".join(map("".join, paragraphs))


def _is_body(part: Part) -> bool:
    if part.media_type not in _BODY_TYPES:
        return False
    if name := part.filename:
        return bool(_TEXT_AFTER_ATTACHMENT.fullmatch(name))
    return not part.header("Content-Disposition").lower().startswith("attachment")


def _file_parts(part: Part) -> Iterator[Part]:
    children = part.children
    if not children and not _is_body(part):
        yield part
    for child in children:
        is_signature = part.media_type == "multipart/signed" and "signature" in child.media_type
        is_version = part.media_type == "multipart/alternative" and _is_unnamed_text(child)
        if not (is_signature or is_version or child.media_type == "application/applefile"):
            yield from _file_parts(child)


def _is_unnamed_text(part: Part) -> bool:
    return part.media_type.startswith("text/") and not part.filename


def _with_extension(name: str, media_type: str) -> str:
    """Add a missing file name extension, which decides the format that a file is inspected as."""
    extension = _EXTENSIONS.get(media_type) or mimetypes.guess_extension(media_type) or ""
    if extension == ".eml":  # named after its subject, which may contain a full stop
        return name if name.lower().endswith(extension) else name + extension
    return name if "." in name or media_type == "application/octet-stream" else name + extension
