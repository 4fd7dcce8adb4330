"""RPC operations for creating, listing, revoking and checking API keys."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis import ids
from services.chassis.db import ended_sessions, restores
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.api_keys import store
from services.identity.api_keys.rules import (
    AUDIT_INTERVAL,
    EXPIRY_WARNING,
    LAST_USED_INTERVAL,
    ensure_below_key_limit,
)
from services.identity.contract.errors import FirmNotOpen
from services.identity.contract.events.api_keys import ApiKeyCreated, ApiKeyRevoked, ApiKeyUsed
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.operations.api_keys import (
    CheckApiKey,
    CreateApiKey,
    CreateUtilityKey,
    ListApiKeys,
    ListUtilityKeys,
    RevokeApiKey,
    RevokeUtilityKey,
)
from services.identity.contract.types.api_keys import ApiKeys, ApiKeyView, NewApiKey
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.login import CheckedSession
from services.identity.model.firms import ApiKey
from services.identity.people.actors import machine, signer, utility_machine
from services.identity.people.caller import ensure_not_on_hold
from services.identity.store import firms, utilities


def create_api_key(request: CreateApiKey, work: Work) -> NewApiKey:
    """Create an API key and notify the firm. The secret is returned once; only its hash is stored.

    Raises FirmNotFound, FirmNotOpen (not approved), OnHold, TooManyApiKeys.
    """
    _firm, known = firms.get(work.session, work.actor.firm_id, work.actor.utility, lock=True)
    if known.status != "approved":
        raise FirmNotOpen(status=known.status)
    return _create(request, work, known.firm_id)


def create_utility_key(request: CreateUtilityKey, work: Work) -> NewApiKey:
    utilities.get(work.session, work.actor.utility, lock=True)  # serialises the limit check
    return _create(request, work, None)


def _create(request: CreateApiKey | CreateUtilityKey, work: Work, firm_id: str | None) -> NewApiKey:
    ensure_not_on_hold(work)
    ensure_below_key_limit(
        len(store.for_owner(work.session, firm_id, work.actor.utility, work.now))
    )
    secret = store.new_secret()
    key = ApiKey(
        key_id=ids.new_id(),
        firm_id=firm_id,
        utility=work.actor.utility,
        name=request.name,
        prefix=store.prefix_of(secret),
        secret_hash=store.secret_hash(secret),
        scopes=sorted(set(request.scopes)),
        created_at=work.now,
        created_by=work.actor.name,
        expires_at=work.now + timedelta(days=request.valid_days),
        last_address="",
    )
    work.session.add(key)
    work.emit(
        ApiKeyCreated(
            key_id=key.key_id,
            firm_id=key.firm_id or "",
            name=key.name,
            created_by=key.created_by,
            scopes=list(key.scopes),
            expires_at=key.expires_at,
        )
    )
    return NewApiKey(**dict(_key_view(key, work.now)), secret=secret)


def list_api_keys(_request: ListApiKeys, work: Work) -> ApiKeys:
    found = store.for_owner(work.session, work.actor.firm_id, work.actor.utility, work.now)
    return ApiKeys(items=[_key_view(key, work.now) for key in found])


def revoke_api_key(request: RevokeApiKey, work: Work) -> Nothing:
    """Revoke an API key, ending its open event streams and service tokens as a logout does.

    Raises ApiKeyNotFound (also for another firm's key).
    """
    return _revoke(work, request.key_id, work.actor.firm_id)


def list_utility_keys(_request: ListUtilityKeys, work: Work) -> ApiKeys:
    found = store.for_owner(work.session, None, work.actor.utility, work.now)
    return ApiKeys(items=[_key_view(key, work.now) for key in found])


def revoke_utility_key(request: RevokeUtilityKey, work: Work) -> Nothing:
    return _revoke(work, request.key_id, None)


def _portal_of(key: ApiKey) -> Portal:
    return "contractor" if key.firm_id else "operator"


def _revoke(work: Work, key_id: str, firm_id: str | None) -> Nothing:
    key = store.lock(work.session, key_id, firm_id, work.actor.utility, work.now)
    key.ended_at = work.now
    ended_sessions.end(work.session, key.key_id, work.now)
    work.emit(ApiKeyRevoked(key_id=key.key_id, firm_id=key.firm_id or "", name=key.name))
    work.emit(
        SessionEnded(
            person_id=key.key_id, session_id=key.key_id, portal=_portal_of(key), why="key_revoked"
        )
    )
    return Nothing()


def check_api_key(request: CheckApiKey, work: Work) -> CheckedSession:
    """Authenticate an API key and record the time and IP address of its use.

    Raises SessionEnded if the key is unknown, revoked or expired, or its firm is not approved.
    Raises PausedAfterRestore.
    """
    key, firm, known = store.get_by_secret(work.session, request.secret, work.now)
    restores.ensure_not_paused(work.session, key.utility)
    if request.caller.address:
        _record_use(work, key, request.caller.address)
    actor = machine(work, key, firm, known) if firm and known else utility_machine(key)
    return CheckedSession(
        token=signer().sign(actor),
        actor=actor,
        session_id=key.key_id,
        portal=_portal_of(key),
        idle_until=key.expires_at,
        ends_at=key.expires_at,
        scopes=frozenset(key.scopes),
    )


def _record_use(work: Work, key: ApiKey, address: str) -> None:
    """Update `last_used_at` at most once a minute; audit a new IP or the day's first use."""
    if key.last_used_at is None or work.now - key.last_used_at >= LAST_USED_INTERVAL:
        key.last_used_at = work.now
    audited_recently = key.told_at is not None and work.now - key.told_at < AUDIT_INTERVAL
    if audited_recently and key.last_address == address:
        return
    key.last_address, key.told_at = address, work.now
    used = ApiKeyUsed(key_id=key.key_id, firm_id=key.firm_id or "", name=key.name, address=address)
    work.emit(used, utility=key.utility)


def _key_view(key: ApiKey, at: datetime) -> ApiKeyView:
    """Build the view of an API key, which omits the secret."""
    return ApiKeyView(
        key_id=key.key_id,
        name=key.name,
        prefix=key.prefix,
        scopes=key.scopes,
        created_at=key.created_at,
        created_by=key.created_by,
        expires_at=key.expires_at,
        expires_soon=key.expires_at <= at + EXPIRY_WARNING,
        last_used_at=key.last_used_at,
    )
