"""Idempotency keys: a repeated command takes effect once and returns the same reply."""

from __future__ import annotations

import hashlib
import json
from dataclasses import dataclass

from sqlalchemy import delete, select

from services.chassis.db.planned import run_planned
from services.chassis.db.tables import Idempotency
from services.chassis.db.work import Work
from services.chassis.keyed_hash import keyed_hash, same
from services.chassis.messages import AlreadyDone, KeyReused

_CLAIM = """
INSERT INTO idempotency (scope, body, at) VALUES (%(scope)s, %(body)s, %(at)s)
ON CONFLICT DO NOTHING RETURNING true
"""


@dataclass(frozen=True)
class Claim:
    """An idempotency key that this transaction has claimed, or its stored reply if already used."""

    scope: str
    reply: str | None = None
    """The stored reply as JSON; None if the key is new."""


def claim(work: Work, operation: str, key: str, body: bytes) -> Claim:
    """Claim an idempotency key; a concurrent duplicate blocks until this transaction ends.

    The key is scoped to the user, utility, firm and operation. Only an HMAC of the body is stored.
    Raises KeyReused if the body differs, and AlreadyDone if the first reply contained a secret and
    so was not stored.
    """
    actor = work.actor
    requested = "\0".join((actor.key, actor.utility, actor.firm_id, operation, key))
    scope = hashlib.sha256(requested.encode()).hexdigest()
    body_hash = keyed_hash("idempotency", body.decode())
    if run_planned(work.session, _CLAIM, {"scope": scope, "body": body_hash, "at": work.now}):
        return Claim(scope)
    earlier_body, reply = work.session.execute(
        select(Idempotency.body, Idempotency.reply).where(Idempotency.scope == scope)
    ).one()
    if not same(earlier_body, body_hash):
        raise KeyReused
    if reply is None:
        raise AlreadyDone
    return Claim(scope, json.dumps(reply, ensure_ascii=False))


def store_reply(work: Work, held: Claim, reply: str) -> None:
    """Store the JSON reply for a claimed key, in the same transaction as the command's effect."""
    work.pending.scope, work.pending.reply = held.scope, reply


def release(work: Work, held: Claim) -> None:
    """Release a claimed key, so that a domain error that commits its writes does not consume it."""
    work.session.execute(delete(Idempotency).where(Idempotency.scope == held.scope))
