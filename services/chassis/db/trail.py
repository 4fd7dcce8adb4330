"""Queries that list the audit log, with the verification state of each chain."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, collate, or_, select, text, tuple_
from sqlalchemy.orm import Session

from services.chassis.db import audit, cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.tables import Audit, AuditHead
from services.chassis.messages import Actor
from services.chassis.messages.trail import (
    Chain,
    FollowAuditLogRequest,
    ListActivityRequest,
    ListTrailRequest,
    TrailEntry,
    TrailPage,
)

TRIES = (
    "login_refused",
    "trail_read",
    "trail_exported",
    "data_exported",
    "document_read",
    "case_opened",
    "list_exported",
)
"""Audit log tag prefixes of failed logins, reads and exports, which are listed apart from
changes.
"""
MAX_VERIFIED = 3000
"""Maximum audit log entries whose hashes are verified for one page of results.

Hash chains that do not fit in this budget are reported as unchecked.
"""
CLOCK_MARGIN = timedelta(seconds=15)
"""Covers the wait for a connection, and differences between the replicas' clocks."""
_OLDEST_TRANSACTION = text(
    "SELECT clock_timestamp() - min(xact_start) FROM pg_stat_activity"
    " WHERE datname = current_database() AND usename = session_user"
)
Names = Callable[[Session, str, Sequence[str]], Mapping[str, str]]
"""A service's function that maps audit log subjects to display names, omitting unknown ones."""


def page(
    session: Session,
    utility: str,
    request: ListTrailRequest,
    names: Names,
    *only: ColumnElement[bool],
) -> TrailPage:
    """Return a page of the utility's audit log, restricted by the service's conditions `only`.

    Raises InvalidRequest for an invalid cursor.
    """
    which = (Audit.utility == utility, *_conditions(request), *only)
    found = _newest(session, which, request.cursor, request.limit + 1)
    entries = [_entry(entry) for entry in found]
    items, cursor = paginate(entries, request.limit, lambda last: last.place)
    chains = sorted({entry.chain for entry in items})
    named = names(session, utility, chains)
    if request.export:
        states = _unverified(chains, named)
    else:
        states = _states(session, chains, named, alone=bool(request.chain))
    return TrailPage(items=items, chains=states, next=cursor)


def follow(
    session: Session,
    utility: str,
    request: FollowAuditLogRequest,
    now: datetime,
    *only: ColumnElement[bool],
) -> TrailPage:
    """Return the entries after a position, oldest first and without their facts.

    An entry has the time at which its transaction began. The page therefore ends before the oldest
    open transaction, so that no entry can appear behind the reader's position.
    """
    horizon = now - session.execute(_OLDEST_TRANSACTION).scalar_one() - CLOCK_MARGIN
    by_age = collate(Audit.id, "C")
    query = select(Audit).where(Audit.utility == utility, Audit.at < horizon, *only)
    if request.after:
        written, _, last = request.after.partition("~")
        query = query.where(tuple_(Audit.at, by_age) > (cursors.instant(written), last))
    found = session.scalars(query.order_by(Audit.at, by_age).limit(request.limit))
    items = [_entry(entry).model_copy(update={"facts": {}}) for entry in found]
    return TrailPage(items=items, chains=[], next=items[-1].place if items else request.after)


def list_activity(
    session: Session, actor: Actor, request: ListActivityRequest, names: Names
) -> TrailPage:
    """Return the actor's own audit entries, omitting facts they may have lost access to."""
    own = (
        Audit.actor["user_id"].astext == actor.user_id,
        Audit.actor["audience"].astext == actor.audience,
        Audit.utility == actor.utility,
    )
    found = _newest(session, own, request.cursor, request.limit + 1)
    entries = [_entry(entry).model_copy(update={"facts": {}}) for entry in found]
    items, cursor = paginate(entries, request.limit, lambda last: last.place)
    chains = sorted({entry.chain for entry in items})
    known = _unverified(chains, names(session, actor.utility, chains))
    return TrailPage(items=items, chains=known, next=cursor)


def _unverified(chains: Sequence[str], names: Mapping[str, str]) -> list[Chain]:
    return [
        Chain(chain=each, name=names.get(each, ""), length=0, state="unchecked") for each in chains
    ]


def _newest(
    session: Session, which: Sequence[ColumnElement[bool]], cursor: str, limit: int
) -> Sequence[Audit]:
    by_age = collate(Audit.id, "C")
    query = select(Audit).where(*which)
    if cursor:
        written, _, last = cursor.partition("~")
        query = query.where(tuple_(Audit.at, by_age) < (cursors.instant(written), last))
    return session.scalars(query.order_by(Audit.at.desc(), by_age.desc()).limit(limit)).all()


def _conditions(request: ListTrailRequest) -> list[ColumnElement[bool]]:
    found: list[ColumnElement[bool]] = []
    if request.person_id:
        about = Audit.chain == f"person:{request.person_id}"
        found.append(or_(about, Audit.actor["user_id"].astext == request.person_id))
    if request.tag:
        found.append(Audit.tag.startswith(request.tag, autoescape=True))
    if request.chain:
        reads = request.chain.replace("case:", "reads:", 1)
        found.append(
            Audit.chain.in_([request.chain, reads] if request.with_reads else [request.chain])
        )
    if request.stream:
        tried = or_(*(Audit.tag.startswith(beginning) for beginning in TRIES))
        found.append(tried if request.stream == "tries" else ~tried)
    if request.since:
        found.append(Audit.at >= request.since)
    if request.until:
        found.append(Audit.at < request.until)
    return found


def _states(
    session: Session, chains: Sequence[str], names: Mapping[str, str], *, alone: bool
) -> list[Chain]:
    """Verify audit log hash chains, shortest first, until `MAX_VERIFIED` entries are checked.

    The rest are reported as unchecked. With `alone`, there is no limit.
    """
    heads = select(AuditHead).where(AuditHead.chain.in_(chains))
    lengths = {head.chain: head.position for head in session.scalars(heads)}
    states, checked = [], 0
    for chain in sorted(chains, key=lambda each: lengths.get(each, 0)):
        length = lengths.get(chain, 0)
        checked += length
        known = {"chain": chain, "name": names.get(chain, ""), "length": length}
        if checked > MAX_VERIFIED and not alone:
            states.append(Chain(**known, state="unchecked"))
            continue
        broken = audit.broken_at(session, chain)
        states.append(Chain(**known, state="broken" if broken else "whole", broken_at=broken))
    return states


def _entry(entry: Audit) -> TrailEntry:
    actor = entry.actor
    return TrailEntry(
        entry_id=entry.id,
        at=entry.at,
        tag=entry.tag,
        chain=entry.chain,
        position=entry.position,
        actor_id=actor.get("user_id", ""),
        actor_name=actor.get("name", ""),
        actor_audience=actor.get("audience", ""),
        actor_firm=actor.get("firm_name", ""),
        actor_roles=actor.get("roles", ""),
        facts=entry.facts,
        trace=entry.trace,
        hash=entry.hash,
    )


def ids_of(chains: Sequence[str], *kinds: str) -> dict[str, str]:
    """Map each audit log subject (`kind:id`) of the given kinds to its object's id."""
    parted = {chain: chain.partition(":") for chain in chains}
    return {chain: id for chain, (kind, _, id) in parted.items() if kind in kinds}


def ids_acted_on(session: Session, person_id: str, *tags: str) -> set[str]:
    """Return the ids of the objects on which the person has an entry with one of the tags."""
    theirs = Audit.actor["user_id"].astext
    chains = select(Audit.chain).where(theirs == person_id, theirs != "", Audit.tag.in_(tags))
    return {chain.partition(":")[2] for chain in session.scalars(chains)}
