"""Searches case types by title, former name, keyword or summary."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from difflib import SequenceMatcher
from functools import lru_cache

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.types.catalogue import OldForm
from services.chassis.norway import plain_words

TITLE, OLD_NAME, KEYWORD, SUMMARY = 8, 5, 4, 2
"""Score weights, by where a search word is found."""
MIN_SIMILARITY = 0.8
"""Minimum similarity ratio at which two words count as spelling variants."""
MIN_FUZZY_LENGTH = 5
"""Minimum word length for fuzzy matching; shorter words would match too many others."""


def search(
    types: Sequence[CaseType], q: str, own_names: Mapping[str, Sequence[str]]
) -> list[CaseType]:
    """Return the case types that match every word of the query, best first.

    `own_names` holds the utility's own legacy form names, by case type code.
    """
    words = plain_words(q)
    scored = [
        (min(_score(word, case_type, own_names) for word in words), case_type)
        for case_type in types
        if words
    ]
    fitting = [(score, case_type) for score, case_type in scored if score]
    return [case_type for _, case_type in sorted(fitting, key=lambda pair: -pair[0])]


def find_by_old_address(
    types: Iterable[CaseType], address: str, own_forms: Iterable[OldForm]
) -> str | None:
    """Return the code of the case type that replaced a legacy form; None if the form is unknown."""
    wanted = slug(address)
    for form in own_forms:
        if slug(form.address) == wanted:
            return form.code
    for case_type in types:
        definition = case_type.definition
        names = [definition.code, *definition.title.values(), *definition.old_names]
        if wanted in {slug(name) for name in names}:
            return definition.code
    return None


def slug(name: str) -> str:
    """Convert a name to a slug: `Søknad om tilknytning` becomes `soknad-om-tilknytning`."""
    return "-".join(plain_words(name))


def _score(word: str, case_type: CaseType, own_names: Mapping[str, Sequence[str]]) -> int:
    definition = case_type.definition
    places = (
        (TITLE, (definition.code, *definition.title.values())),
        (OLD_NAME, (*definition.old_names, *own_names.get(definition.code, ()))),
        (KEYWORD, tuple(definition.keywords)),
        (SUMMARY, tuple(definition.summary.values())),
    )
    return max(weight * _match_score(word, texts) for weight, texts in places)


def _match_score(word: str, texts: tuple[str, ...]) -> int:
    """Score a search word: 2 for a prefix or substring match, 1 for a fuzzy match, otherwise 0."""
    known = _known_words(texts)
    if any(other.startswith(word) or (len(word) > 3 and word in other) for other in known):
        return 2
    if len(word) < MIN_FUZZY_LENGTH:
        return 0
    return int(any(SequenceMatcher(None, word, other).ratio() >= MIN_SIMILARITY for other in known))


@lru_cache(maxsize=1024)
def _known_words(texts: tuple[str, ...]) -> frozenset[str]:
    return frozenset(word for text in texts for word in plain_words(text))
