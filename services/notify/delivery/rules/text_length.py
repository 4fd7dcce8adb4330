"""The GSM-7 alphabet, and the number of segments that an SMS is billed as (3GPP TS 23.038)."""

from __future__ import annotations

from services.chassis.text import without_invisible

_PLAIN = frozenset(
    "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?"
    "¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà"
)
_DOUBLE = frozenset("^{}\\[~]|€\f")
"""GSM-7 extension characters, which count as two."""
_LOOKALIKES = {
    "'": "\u2018\u2019\u201a\u201b\u2032\u2039\u203a\u02bc\u00b4`",
    '"': "\u201c\u201d\u201e\u201f\u2033«»",
    "-": "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\u2043•·",
    " ": "\u00a0\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000",
    "...": "…",
    "x": "\N{MULTIPLICATION SIGN}",
    "/": "\N{FRACTION SLASH}",
}
_TO_GSM = {ord(each): plain for plain, lookalikes in _LOOKALIKES.items() for each in lookalikes}


def with_gsm_punctuation(text: str) -> str:
    """Replace typographic punctuation with its GSM-7 equivalent.

    One character outside GSM-7 can more than double the number of SMS segments. Letters are never
    replaced: a name stays as it is spelled.
    """
    return without_invisible(text).translate(_TO_GSM)


def shortened(text: str, limit: int) -> str:
    """Cut the middle out of a text over `limit` characters: its end has the link and what to do."""
    if len(text) <= limit:
        return text
    end = text[-(limit // 3) :]
    end = f"... {end.partition(' ')[2] or end}"
    return text[: limit - len(end)] + end


def parts(text: str) -> int:
    """Return the number of SMS segments.

    One segment holds 160 GSM-7 characters, or 70 if any character is outside GSM-7. Longer texts
    are split into segments of 153 or 67.
    """
    if _PLAIN.union(_DOUBLE).issuperset(text):
        length, whole, piece = len(text) + sum(each in _DOUBLE for each in text), 160, 153
    else:
        length, whole, piece = len(text.encode("utf-16-le")) // 2, 70, 67
    return 1 if length <= whole else -(-length // piece)


def outside_gsm(text: str) -> str:
    """Return the distinct characters that force an SMS into the shorter Unicode segments."""
    return "".join(sorted(set(text) - _PLAIN - _DOUBLE))
