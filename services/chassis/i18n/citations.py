"""The sections of forvaltningsloven that texts cite, written there as `§[name]`.

The act of 1967 applies until the day in the setting `NEW_FORVALTNINGSLOV_FROM`, and then the act of
2025.
"""

from __future__ import annotations

import re
from itertools import product

from services.chassis import clock
from services.chassis.i18n.language import Language
from services.chassis.settings import settings

ACTS = ("LOV-1967-02-10", "LOV-2025-06-20-81")
SECTIONS = {
    "interim_answer": ("§ 11 a", "§ 17"),
    "personal_secrets": ("§ 13 første ledd nr. 1", "§ 31"),
    "trade_secrets": ("§ 13 første ledd nr. 2", "§ 32"),
    "advance_notice": ("§ 16", "§ 42"),
    "no_notice_urgent": ("§ 16 tredje ledd bokstav a", "§ 42 tredje ledd bokstav a"),
    "no_notice_address": ("§ 16 tredje ledd bokstav b", "§ 42 tredje ledd bokstav c"),
    "access_request": ("§ 18", "§ 46"),
    "party_access": ("§§ 18 og 19", "§§ 46 til 50"),
    "internal_documents": ("§ 18 a", "§ 47"),
    "external_advice": ("§ 18 b", "§ 48"),
    "withheld_for_security": ("§ 19 første ledd a", "§ 50 første ledd g"),
    "withheld_trade_secrets": ("§ 19 første ledd b", "§ 50 første ledd b"),
    "withheld_otherwise": ("§ 19 andre ledd b", "§ 50 første ledd"),
    "access_appeal": ("§§ 21 og 29", "§§ 53 og 63"),
    "right_of_appeal": ("§§ 28 og 29", "§§ 61 og 63"),
    "appeal_period": ("§ 29", "§ 63"),
    "timely_appeal": ("§ 30", "§ 64"),
    "late_appeal": ("§ 31", "§ 65"),
    "appeal_form": ("§ 32", "§ 66"),
    "forwarding": ("§ 33", "§ 67"),
    "reversal": ("§ 35", "§§ 71 og 74"),
    "reversal_no_detriment": ("§ 35 første ledd bokstav a", "§ 71 første ledd bokstav b"),
    "reversal_not_notified": ("§ 35 første ledd bokstav b", "§ 71 første ledd bokstav a"),
    "reversal_invalid": ("§ 35 første ledd bokstav c", "§ 74 tredje ledd"),
    "reversal_other_basis": ("§ 35 femte ledd", "§ 71 første ledd bokstav c og d"),
    "costs": ("§ 36", "§ 69"),
    "deferral": ("§ 42", "§ 76"),
}
"""Each citation in each of the `ACTS`."""
_TOKEN = re.compile(r"§\[(\w+)\]")
_ENGLISH = {
    "§§": "sections",
    "§": "section",
    " og ": " and ",
    " til ": " to ",
    " første ledd": ", first paragraph",
    " tredje ledd": ", third paragraph",
    " femte ledd": ", fifth paragraph",
    " bokstav": "",
}


def act_in_force() -> int:
    """Return the position in `ACTS` of the act that applies today."""
    start = settings().new_forvaltningslov_from
    return int(start is not None and start <= clock.today())


def cite(text: str, language: Language) -> str:
    """Replace each `§[name]` with its citation. Raises KeyError for an unknown name."""
    if "§[" not in text:
        return text
    return _TOKEN.sub(lambda match: _shown(SECTIONS[match[1]][act_in_force()], language), text)


def renumber(text: str, default: str) -> str:
    """Update a utility's own text, if it has the other act's number for what `default` cites."""
    act = act_in_force()
    for sections, language in product(SECTIONS.values(), ("nb", "en")):
        now, other = (_shown(sections[each], language) for each in (act, 1 - act))
        if _replaced(default, now, "") != default == _replaced(default, other, ""):
            text = _replaced(text, other, now)
    return text


def _replaced(text: str, citation: str, new: str) -> str:
    """Replace a citation, but not where it is the start of a higher number."""
    first, *rest = text.split(citation)
    return first + "".join((citation if each[:1].isdigit() else new) + each for each in rest)


def _shown(citation: str, language: str) -> str:
    for norwegian, english in _ENGLISH.items() if language == "en" else ():
        citation = citation.replace(norwegian, english)
    return citation
