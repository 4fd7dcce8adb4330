"""Ends the sessions, links and keys that a restore would make valid again."""

from __future__ import annotations

from typing import Any

from sqlalchemy import delete, select, update

from services.chassis.db.restoring import Restoring, copy
from services.identity.api_keys.store import is_active
from services.identity.login.model.factors import MobileChange, PasswordReset
from services.identity.login.model.sessions import LoginAttempt, LoginSession, OneTimeCode
from services.identity.model.firms import AddressChange, ApiKey, FirmAtUtility, Utility
from services.identity.model.people import Invitation, Person
from services.identity.secret_links.model import Screen

_MAILED: tuple[Any, ...] = (PasswordReset, AddressChange)
_USED_ONCE = (LoginAttempt, OneTimeCode, MobileChange, *_MAILED)


def end_logins(restoring: Restoring) -> None:
    """End the sessions, codes and links that have ended since the backup, or may have."""
    session, now = restoring.work.session, restoring.work.now
    valid = []
    for later, login in restoring.compare(LoginSession):
        if login and restoring.restore.is_complete:
            copy(later, login, "secret_hash", "seen_at", "idle_until", "ends_at")
            valid.append(login.session_id)
    ended = LoginSession.ended_at.is_(None), LoginSession.session_id.not_in(valid)
    session.execute(update(LoginSession).where(*ended).values(ended_at=now))
    for model in _USED_ONCE:
        session.execute(delete(model))
    for newer_link in (x for model in _MAILED for x in restoring.newer(model)):
        if restoring.restore.is_complete and _has_owner(restoring, newer_link):
            session.add(newer_link)
    for newer, utility in restoring.compare(Utility):
        if utility:
            copy(newer, utility, "chosen_two_factor", "chosen_remember_days")


def _has_owner(restoring: Restoring, link: PasswordReset | AddressChange) -> bool:
    if isinstance(link, PasswordReset):
        return restoring.work.session.get(Person, link.person_id) is not None
    return restoring.work.session.get(FirmAtUtility, (link.firm_id, link.utility)) is not None


def end_invitations(restoring: Restoring) -> None:
    """Let the links expire that are no longer valid, or may not be. They can be sent again."""
    session, now = restoring.work.session, restoring.work.now
    for newer, invitation in restoring.compare(Invitation):
        if invitation and not invitation.accepted_at:
            copy(newer, invitation, "token_hash", "sent_at", "expires_at", "withdrawn_at")
            invitation.expires_at = newer.accepted_at or invitation.expires_at
    if not restoring.restore.is_complete:
        session.execute(
            update(Invitation).where(Invitation.expires_at > now).values(expires_at=now)
        )


def end_keys(restoring: Restoring) -> None:
    """Revoke keys and wall displays again, and list those that are lost or paused."""
    session, now = restoring.work.session, restoring.work.now
    for newer, key in restoring.compare(ApiKey):
        if key and newer.ended_at and not key.ended_at:
            key.ended_at = newer.ended_at
            restoring.report(key.utility, "withdrawal", key.name, key.ended_at, detail=key.prefix)
        elif key is None and not newer.ended_at:
            owner = _owner(restoring, newer)
            restoring.report(newer.utility, "key", newer.name, newer.created_at, inform=owner)
    ended = [entry.chain.partition(":")[2] for entry in restoring.audited("screen_ended")]
    session.execute(delete(Screen).where(Screen.screen_id.in_(ended)))
    if not restoring.restore.is_complete:
        for key in session.scalars(select(ApiKey).where(is_active(now))).all():
            owner = _owner(restoring, key)
            restoring.report(key.utility, "paused", key.name, detail=key.prefix, inform=owner)


def _owner(restoring: Restoring, key: ApiKey) -> str:
    firm = restoring.work.session.get(FirmAtUtility, (key.firm_id or "", key.utility))
    return f"{firm.name}, {firm.email_post}" if firm else key.created_by
