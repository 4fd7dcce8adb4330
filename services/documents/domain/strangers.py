"""Quotas on anonymous photo uploads, which protect the object store from being filled."""

from __future__ import annotations

from datetime import timedelta
from typing import NamedTuple

from services.documents.contract.errors import EnoughPhotos

SENDERS = "source:"
"""The prefix of anonymous uploaders' ids, which identify a network rather than an account."""
LATELY = timedelta(days=1)
MOST_OF_INCIDENT = 12
MOST_OF_SOURCE = 30
MOST_BYTES = 2 * 1024**3
"""The limit on all anonymous uploads to one utility within the quota window."""


class Sent(NamedTuple):
    """Recent anonymous uploads to a utility: counts per incident and per network, and total
    size.
    """

    of_incident: int
    of_source: int
    size: int
    """The total size in bytes."""


def sender_id(source: str) -> str:
    """Return the pseudo user id of an anonymous uploader's network."""
    return f"{SENDERS}{source}"


def ensure_room(sent: Sent, size: int) -> None:
    """Raise EnoughPhotos if another photo of `size` bytes would exceed a quota."""
    if (
        sent.of_incident >= MOST_OF_INCIDENT
        or sent.of_source >= MOST_OF_SOURCE
        or sent.size + size > MOST_BYTES
    ):
        raise EnoughPhotos
