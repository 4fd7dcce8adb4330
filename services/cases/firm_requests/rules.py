"""The limits of requests, and the check that a firm knows the job that it asks to take over."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from services.chassis.norway import Property, plain_words
from services.chassis.norway.same_place import Place

TAKEOVER_LIFETIME = timedelta(days=14)
ATTEMPT_WINDOW = timedelta(hours=24)
MAX_ATTEMPTS = 10
RECENT = timedelta(days=30)
"""How long after it was made a settled request stays in the firm's list."""


def knows_the_job(proof: str, properties: Iterable[Property], customer: str) -> bool:
    """Return whether `proof` is one of the places, or the customer's name, in any spelling."""
    name = plain_words(customer)
    is_customer = bool(name) and name in map(plain_words, (proof, proof.partition(",")[0]))
    return is_customer or any(Place.of(each).is_named(proof) for each in properties)
