"""The limits of requests, and the check that a firm knows the job that it asks to take over."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import timedelta

from services.chassis.norway import Property
from services.chassis.norway.streets import street_stem

TAKEOVER_LIFETIME = timedelta(days=14)
ATTEMPT_WINDOW = timedelta(hours=24)
MAX_ATTEMPTS = 10
RECENT = timedelta(days=30)
"""How long after it was made a settled request stays in the firm's list."""
_TOKENS = re.compile(r"\d+|[^\W\d_]+")


def knows_the_job(proof: str, properties: Iterable[Property], customer: str) -> bool:
    """Return whether `proof` is one of the addresses or cadastral numbers, or the customer's name.

    Case, spacing and punctuation are ignored, as is anything after an address's first comma.
    """
    known = [customer]
    for each in properties:
        known += [each.address.partition(",")[0], f"{each.gnr}/{each.bnr}"]
    typed = [_tokens(proof), _tokens(proof.partition(",")[0])]
    return any(tokens and tokens in typed for tokens in map(_tokens, known))


def _tokens(text: str) -> list[str]:
    return [
        street_stem(each) for each in _TOKENS.findall(text.casefold()) if each not in {"gnr", "bnr"}
    ]
