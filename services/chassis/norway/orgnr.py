"""Organisation numbers, as issued by the Brønnøysund register (Enhetsregisteret)."""

from __future__ import annotations

import re
import unicodedata

from stdnum.exceptions import ValidationError
from stdnum.no import orgnr as register

from services.chassis.text import clean_line

_LONGEST_INPUT = 80
_SEPARATORS = re.compile(r"[ .,:\-\u2010-\u2015]")
_WRITTEN = re.compile(
    r"(?:ORG(?:ANISASJONS)?(?:NR|NUMMER|NO)?)?(?:NO)?([0-9]{9})(?:MVA)?(?:FORETAKSREGISTERET)?"
)


def parse_orgnr(text: str) -> str:
    """Return the nine digits, also from a letterhead: `Org.nr. NO 923.609.016 MVA`.

    Rule: weights 3,2,7,6,5,4,3,2, check digit 11 minus the sum modulo 11; 11 becomes 0, 10 is not
    issued. Raises ValueError, which never holds the text.
    """
    if len(text) > _LONGEST_INPUT:
        raise ValueError("not an organisation number")
    plain = unicodedata.normalize("NFKC", clean_line(text)).upper()
    written = _WRITTEN.fullmatch(_SEPARATORS.sub("", plain))
    try:
        orgnr = str(register.validate(written[1] if written else ""))
    except ValidationError:
        raise ValueError("not an organisation number") from None
    if orgnr == "000000000":  # the sum is right, but no such number is issued
        raise ValueError("not an organisation number")
    return orgnr


def format_orgnr(orgnr: str) -> str:
    """`123456785` -> `123 456 785`, with no-break spaces so that it stays on one line.

    Raises ValueError when it is not an organisation number.
    """
    digits = parse_orgnr(orgnr)
    return "\N{NO-BREAK SPACE}".join((digits[:3], digits[3:6], digits[6:]))
