"""Quotas on anonymous photo uploads, which protect the object store from being filled."""

from __future__ import annotations

from datetime import timedelta
from typing import NamedTuple

from services.documents.contract.errors import EnoughPhotos

ANONYMOUS_PREFIX = "source:"
"""The prefix of anonymous uploaders' ids, which identify a network rather than an account."""
QUOTA_WINDOW = timedelta(days=1)
MAX_PER_INCIDENT = 12
MAX_PER_SOURCE = 30
MAX_BYTES = 2 * 1024**3
"""The limit on all anonymous uploads to one utility within the quota window."""


class QuotaUsage(NamedTuple):
    """Recent anonymous uploads to a utility: counts per incident and per network, and total
    size.
    """

    of_incident: int
    of_source: int
    size: int
    """The total size in bytes."""


def sender_id(source: str) -> str:
    """Return the pseudo user id of an anonymous uploader's network."""
    return f"{ANONYMOUS_PREFIX}{source}"


def ensure_within_quota(sent: QuotaUsage, size: int) -> None:
    """Raise EnoughPhotos if another photo of `size` bytes would exceed a quota."""
    if (
        sent.of_incident >= MAX_PER_INCIDENT
        or sent.of_source >= MAX_PER_SOURCE
        or sent.size + size > MAX_BYTES
    ):
        raise EnoughPhotos
