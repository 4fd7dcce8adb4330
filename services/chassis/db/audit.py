"""The audit log: append-only, with one hash chain per audited object (case, person, firm)."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.chassis.db.planned import run_planned
from services.chassis.db.tables import Audit, AuditHead
from services.chassis.ids import new_id
from services.chassis.messages import Actor

START = "0" * 64
_HASHED = (
    *("previous", "id", "chain", "position", "at", "utility", "actor", "trace", "tag", "facts"),
)
_LOCK_HEADS = """
INSERT INTO audit_head (chain, position, hash)
SELECT chain, 0, %(start)s FROM unnest(%(chains)s::text[]) AS chain ORDER BY chain
ON CONFLICT (chain) DO UPDATE SET position = audit_head.position
RETURNING chain, position, hash
"""


@dataclass(frozen=True)
class Entry:
    """An audit log entry that has not been given its chain position and hash yet."""

    chain: str
    tag: str
    at: datetime
    utility: str
    actor: Actor
    trace: str
    facts: dict[str, Any]


def chained(
    session: Session, entries: Sequence[Entry]
) -> tuple[list[dict[str, Any]], list[dict[str, Any]]]:
    """Return the hash-chained audit rows for `entries`, and the new head of each chain.

    The heads stay locked until the transaction ends, which serialises concurrent writers.
    """
    heads = _locked_heads(session, {entry.chain for entry in entries})
    rows = []
    for entry in entries:
        position, previous = heads[entry.chain]
        row = {
            "id": new_id(),
            "chain": entry.chain,
            "position": position + 1,
            "at": entry.at.isoformat(),
            "utility": entry.utility,
            "actor": entry.actor.as_it_was(),
            "trace": entry.trace,
            "tag": entry.tag,
            "facts": entry.facts,
            "previous": previous,
        }
        hash = _fingerprint({**row, "at": entry.at})
        heads[entry.chain] = position + 1, hash
        rows.append({**row, "hash": hash})
    ends = [
        {"chain": chain, "position": position, "hash": hash}
        for chain, (position, hash) in heads.items()
    ]
    return rows, ends


def _locked_heads(session: Session, chains: Collection[str]) -> dict[str, tuple[int, str]]:
    """Lock or create each chain's head, in sorted order, and return its position and hash."""
    if not chains:
        return {}
    heads = run_planned(session, _LOCK_HEADS, {"chains": sorted(chains), "start": START})
    return {chain: (position, hash) for chain, position, hash in heads}


def _fingerprint(entry: Mapping[str, Any]) -> str:
    """Return the SHA-256 of an entry's content and the previous entry's hash."""
    values = [
        entry["at"].astimezone(UTC).isoformat() if name == "at" else entry[name] for name in _HASHED
    ]
    written = json.dumps(values, sort_keys=True, ensure_ascii=False, separators=(",", ":"))
    return hashlib.sha256(written.encode()).hexdigest()


def breaks(session: Session, chain: str) -> list[str]:
    """Describe the audit log entries of one object that were altered, removed or inserted.

    The list is empty if the object's hash chain is intact.
    """
    return [what for _position, what in faults(session, chain)]


def broken_at(session: Session, chain: str) -> int | None:
    """Return the first position at which an audit chain fails verification, or None if intact."""
    return next((position for position, _what in faults(session, chain)), None)


def faults(session: Session, chain: str) -> Iterator[tuple[int, str]]:
    """Verify an audit chain from its start, yielding the position and description of each fault."""
    previous, position = START, 0
    entries = session.scalars(
        select(Audit)
        .where(Audit.chain == chain)
        .order_by(Audit.position)
        .execution_options(yield_per=500)
    )
    for entry in entries:
        if entry.position != position + 1:
            gap = f"entries {position + 1} to {entry.position - 1} are missing"
            yield position + 1, gap
        if entry.previous != previous and entry.position == position + 1:
            yield entry.position, f"entry {entry.position} does not follow the one before it"
        if _fingerprint(vars(entry)) != entry.hash:
            yield entry.position, f"entry {entry.position} was changed"
        previous, position = entry.hash, entry.position
    head = session.get(AuditHead, chain, populate_existing=True)
    if head is None:
        if position:
            yield position, "the chain has no head"
    elif (head.position, head.hash) != (position, previous):
        mismatch = f"the chain ends at {position}, its head says {head.position}"
        yield min(position, head.position) + 1, mismatch
