"""Periodic deletion of imports that were replaced, removed or never finished."""

from __future__ import annotations

from services.cases.map_layers import store
from services.chassis.db.work import Work

BATCH = 10_000


def purge_map_imports(work: Work) -> int:
    """Delete one batch of objects that no layer shows."""
    return store.purge_expired(work.session, work.now, BATCH)
