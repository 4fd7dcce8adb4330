"""Checks on the caller's session: step-up, account ownership and the mobile change hold.

An operation that adds or removes a login factor, changes a mobile number, grants a role or creates
a key declares `step_up` on its request. It calls `ensure_not_on_hold(work)` if an attacker who
has just enrolled a mobile could do lasting harm. The portals handle the step-up redirect
automatically.

An SSO login is trusted only at its own utility, while the account may be used at others. Operations
on the account itself therefore call `ensure_owner(work)`, and changes to login factors declare
`step_up = "own_factor"`.
"""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages.access import StepUpLevel
from services.identity.contract.errors import OnHold, StepUpNeeded
from services.identity.login.model.sessions import LoginSession
from services.identity.login.store import factors, sessions
from services.identity.people.rules.lifetimes import step_up_expiry
from services.identity.store import people


def own_session(work: Work) -> LoginSession:
    """Lock and return the caller's session. Raises SessionEnded."""
    actor = work.actor
    return sessions.lock(work.session, actor.user_id, actor.session_id, work.now)


def ensure_stepped_up(work: Work, level: StepUpLevel) -> None:
    """Raise StepUpNeeded unless the caller gave a second factor in the last ten minutes.

    Identity reads the session rather than the token. An API key has none, so it never passes.
    """
    session = _find_session(work)
    if (
        session is None
        or (level == "own_factor" and _is_sso_only(session))
        or work.now >= step_up_expiry(session.opened_at, session.stepped_up_at)
    ):
        raise StepUpNeeded


def ensure_owner(work: Work) -> None:
    """Raise StepUpNeeded if only an SSO login shows that the caller owns the account.

    An account with no factors of its own passes, since it was created by SSO and has no other user.
    """
    session = _find_session(work)
    if (
        session
        and _is_sso_only(session)
        and factors.available_factors(work.session, session.person_id, "operator")
    ):
        raise StepUpNeeded


def sso_only_utility(work: Work) -> str:
    """Return the utility whose SSO login alone authenticated the caller, or an empty string.

    Such a caller can see and end only the sessions opened through that provider.
    """
    session = _find_session(work)
    return session.vouched_by if session and _is_sso_only(session) else ""


def ensure_not_on_hold(work: Work) -> None:
    """Raise OnHold, with `until`, if the caller's mobile number changed in the last 24 hours."""
    until = people.get(work.session, work.actor.user_id).held_until
    if until is not None and work.now < until:
        raise OnHold(until=until.isoformat())


def _find_session(work: Work) -> LoginSession | None:
    actor = work.actor
    return sessions.find(work.session, actor.user_id, actor.session_id, work.now)


def _is_sso_only(session: LoginSession) -> bool:
    return bool(session.vouched_by) and session.stepped_up_at is None
