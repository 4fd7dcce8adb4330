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
    """Extract the nine digits of an organisation number, e.g. from `Org.nr. NO 923.609.016 MVA`.

    The check digit is 11 minus the sum, with weights 3,2,7,6,5,4,3,2, modulo 11; 11 becomes 0 and
    10 is not issued. Raises ValueError, which never includes the input.
    """
    if len(text) > _LONGEST_INPUT:
        raise ValueError("not an organisation number")
    plain = unicodedata.normalize("NFKC", clean_line(text)).upper()
    written = _WRITTEN.fullmatch(_SEPARATORS.sub("", plain))
    try:
        orgnr = str(register.validate(written[1] if written else ""))
    except ValidationError:
        raise ValueError("not an organisation number") from None
    if orgnr == "000000000":  # valid checksum, but never issued
        raise ValueError("not an organisation number")
    return orgnr


def format_orgnr(orgnr: str) -> str:
    """Format an organisation number as `123 456 785`, with no-break spaces.

    Raises ValueError if the number is invalid.
    """
    digits = parse_orgnr(orgnr)
    return "\N{NO-BREAK SPACE}".join((digits[:3], digits[3:6], digits[6:]))
