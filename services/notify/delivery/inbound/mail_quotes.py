"""Remove the portal's own quoted message from a reply, and nothing else.

The layout shows which lines are quoted: `>` marks, or everything below a header block as Outlook
writes it. A quoted line is then removed only if it is in the mail that the portal sent, which
retains answers that were typed into the quote. Signatures and other people's mails are retained.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from typing import Literal
from urllib.parse import unquote

from services.notify.delivery.inbound.mail_parts import addresses_in

_Kind = Literal["own", "heading", "quoted"]

_FROM = frozenset({"fra", "frå", "from", "från", "von", "od", "nuo"})
_DATE = frozenset({"dato", "date", "datum", "data"})
_SENT_OR_SUBJECT = frozenset(
    {"sendt", "sent", "skickat", "gesendet", "wysłano", "wysłane", "išsiųsta"}
    | {"emne", "subject", "ämne", "betreff", "temat", "tema"}
)
_OTHER_FIELDS = frozenset(
    {"til", "to", "till", "an", "do", "kam", "kopi", "cc", "kopia", "svar til", "reply-to"}
)
_FIELDS = _FROM | _DATE | _SENT_OR_SUBJECT | _OTHER_FIELDS
_WROTE = re.compile(r"\b(?:skrev|skreiv|wrote|schrieb|napisał|pisze|rašė|écrit|escribió|написал)")
_SEPARATOR = re.compile(
    r"_{8,200}"
    r"|-{2,20} ?(?:original|opprinnelig|opphavleg|oprindelig|ursprungligt) ?\w{1,12} ?-{2,20}"
)
_FORWARD = re.compile(r"(?:forwarded message|vid[ae]resendt? (?:melding|e-post)) ?[-:]")
_TIME = re.compile(r"\d[:.]\d\d")
_DATE_FIRST = re.compile(
    r"(?:(?:on|den|am|le|w dniu) )?(?:[^\W\d]{2,9}[.,]{1,2} )?(?:[a-z]{3,9} )?\d"
)
_COMPARISON = re.compile(r"> ?=? ?\d")
_LINK = re.compile(r"(?:https?://|mailto:)[^\s<>\]]+")
_WORD = re.compile(r"\w+")
_MAX_HEADING = 400
_DISTINCTIVE_WORDS = 4
"""A shorter run of words may occur in both the portal's mail and the answer by chance."""


def own_words(body: str, recipients: Collection[str], sent: str | None = None) -> str:
    """Return the body without the quote of the portal's mail.

    `recipients` are the addresses that the reply was sent to. `sent` is the subject and text of
    the mail that it answers; without that, the layout alone decides.
    """
    lines = body.split("\n")
    original = None if sent is None else _Original(sent)
    kept: list[str] = []
    for line, kind in zip(lines, _classify(lines, {*map(_mailbox, recipients)}), strict=True):
        is_addition = kind == "quoted" and original is not None and not original.contains(line)
        if kind == "own" or is_addition or not line:
            kept += [line] if line or (kept and kept[-1]) else []
    return "\n".join(kept).strip()


def _classify(lines: Sequence[str], portal: Collection[str]) -> Iterator[_Kind]:
    bare = [line.lstrip("> ").replace("*", "").lower()[:_MAX_HEADING] for line in lines]
    below_header = is_foreign = follows_forward = False
    cites_portal = any(_mailbox(each) in portal for line in bare for each in addresses_in(line))
    at = 0
    while at < len(lines):
        block = _header_block(bare[at : at + 12])
        has_quote = any(line.startswith(">") for line in lines[at : at + 4])
        length = block or _attribution(bare[at : at + 2], portal, has_quote=has_quote)
        if length:
            author = " ".join(bare[at : at + (min(block, 2) or length)])
            named = {*map(_mailbox, addresses_in(author))}
            # A client writes "... wrote:" for the mail being answered, whatever address it shows.
            is_decisive = named and portal and (block or cites_portal)
            is_foreign = named.isdisjoint(portal) if is_decisive else follows_forward
            below_header = bool(block) and not lines[at].startswith(">")
            follows_forward = False
            heading: _Kind = "own" if is_foreign else "heading"
            yield from [heading] * length
        else:
            follows_forward = follows_forward or bool(_FORWARD.search(bare[at]))
            is_quoted = below_header or _is_marked(lines, at)
            yield "quoted" if is_quoted and not (is_foreign or follows_forward) else "own"
        at += length or 1


def _header_block(lines: Sequence[str]) -> int:
    """Count the lines of a From/Sent/To/Subject block that starts here; 0 when there is none.

    A sender's own "Fra: kum 12 / Til: kum 14 / Dato: 5. januar" names no address, subject or
    sending time.
    """
    start = 0
    if _SEPARATOR.fullmatch(lines[0]):
        start = next((at for at, line in enumerate(lines) if at and line), 0)
    fields: dict[str, str] = {}
    end = start
    for at, line in enumerate(lines[start:], start):
        name, colon, value = line.partition(":")
        name = name.strip()
        if name in fields:
            break
        if colon and name in (_FIELDS if fields else _FROM):
            fields[name], end = value, at + 1
        elif not fields or not line or at > end:  # one field may wrap onto a second line
            break
    if not fields.keys() & (_DATE | _SENT_OR_SUBJECT):
        return 0
    is_dated = fields.keys() & _SENT_OR_SUBJECT and _TIME.search(" ".join(fields.values()))
    return end if start or is_dated or "@" in lines[start] else 0


def _attribution(lines: Sequence[str], portal: Collection[str], *, has_quote: bool) -> int:
    """Count the lines of an "On <date>, <name> wrote:" that starts here; 0 when there is none.

    A sender's own "Kunden skrev 3.12.2026:" has no quote nearby and does not name the portal.
    """
    is_dated = bool(_TIME.search(lines[0]))
    is_wrapped = is_dated and not lines[0].endswith(":") and _DATE_FIRST.match(lines[0])
    length = 2 if is_wrapped and not _TIME.search("".join(lines[1:2])) else 1
    text = " ".join(lines[:length])
    if not (text.endswith(":") and _WROTE.search(text)):
        return 0
    names_portal = any(_mailbox(each) in portal for each in addresses_in(text))
    return length if (is_dated and has_quote) or (names_portal and (is_dated or has_quote)) else 0


def _is_marked(lines: Sequence[str], at: int) -> bool:
    """Whether the line starts with a quote mark, as opposed to ">10 promille"."""
    line = lines[at]
    if not _COMPARISON.match(line):
        return line.startswith(">")
    nearby = (*lines[max(0, at - 1) : at], *lines[at + 1 : at + 2])
    return line.startswith("> ") and any(
        each.startswith(">") and not _COMPARISON.match(each) for each in nearby
    )


def _mailbox(address: str) -> str:
    """Return the address without its subaddress."""
    name, _, domain = address.lower().rpartition("@")
    return f"{name.partition('+')[0]}@{domain}"


class _Original:
    """The portal's mail, compared word by word because clients rewrap what they quote."""

    def __init__(self, sent: str) -> None:
        self._links = {*_LINK.findall(sent)}
        self._lines = {self._words(line) for line in sent.splitlines()}
        self._text = self._words(sent)
        self._position = 0

    def contains(self, line: str) -> bool:
        """Return whether the line is from the original mail.

        Call in reading order: a short line counts if it continues the previous match.
        """
        words = self._words(line)
        if not words.strip():
            return True
        found = self._text.find(words, self._position)
        is_distinctive = words in self._lines or len(words.split()) >= _DISTINCTIVE_WORDS
        if found != self._position and not (is_distinctive and words in self._text):
            return False
        self._position = (found if found >= 0 else self._text.find(words)) + len(words) - 1
        return True

    def _words(self, text: str) -> str:
        return f" {' '.join(_WORD.findall(_LINK.sub(self._unless_ours, text).lower()))} "

    def _unless_ours(self, link: re.Match[str]) -> str:
        """Return a space for a `mailto:` link or one from the portal's mail, else the link itself.

        The portal's links are recognised even if a scanner such as Safe Links has wrapped them.
        """
        target = unquote(link[0])
        is_ours = any(unquote(each) in target for each in self._links)
        return " " if is_ours or target.startswith("mailto:") else link[0]
