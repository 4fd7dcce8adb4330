"""What the caller has proven in their session: a factor lately, and a mobile that is not brand new.

An operation that adds or removes a way in, moves a number, gives somebody a role or makes a key
calls `ensure_stepped_up(work)`, and `ensure_not_on_hold(work)` where a thief with a fresh mobile
could do lasting harm. The portals lead a person through the step-up and back by themselves.

What a utility's own login proves counts at that utility alone: an account may be used at others.
So what is the person's own calls `ensure_owner(work)`, and a way in is changed after
`ensure_stepped_up(work, as_owner=True)`.
"""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.contract.errors import OnHold, StepUpNeeded
from services.identity.domain.lifetimes import fresh_until
from services.identity.login.model.sessions import LoginSession
from services.identity.login.store import factors, sessions
from services.identity.store import people


def own_session(work: Work) -> LoginSession:
    """The caller's session, locked. Raises SessionEnded."""
    actor = work.actor
    return sessions.lock(work.session, actor.user_id, actor.session_id, work.now)


def ensure_stepped_up(work: Work, *, as_owner: bool = False) -> None:
    """The caller gave a second factor in this session within ten minutes. Raises StepUpNeeded.

    `as_owner`: one of their own, not at a utility's login. A machine's key has no session, so it
    never passes.
    """
    session = _find_session(work)
    if (
        session is None
        or (as_owner and _only_vouched_for(session))
        or work.now >= fresh_until(session.opened_at, session.stepped_up_at)
    ):
        raise StepUpNeeded


def ensure_owner(work: Work) -> None:
    """Not a utility's login alone says that the caller owns the account. Raises StepUpNeeded.

    An account without any factor of its own was made by that login, and nobody else has used it.
    """
    session = _find_session(work)
    if (
        session
        and _only_vouched_for(session)
        and factors.available_factors(work.session, session.person_id, "operator")
    ):
        raise StepUpNeeded


def vouching_utility(work: Work) -> str:
    """The utility whose login alone proves the caller, who sees and ends only what came by it.

    Empty for everybody else.
    """
    session = _find_session(work)
    return session.vouched_by if session and _only_vouched_for(session) else ""


def ensure_not_on_hold(work: Work) -> None:
    """The caller's mobile has been theirs for a day. Raises OnHold with `until`."""
    until = people.get(work.session, work.actor.user_id).held_until
    if until is not None and work.now < until:
        raise OnHold(until=until.isoformat())


def _find_session(work: Work) -> LoginSession | None:
    actor = work.actor
    return sessions.find(work.session, actor.user_id, actor.session_id, work.now)


def _only_vouched_for(session: LoginSession) -> bool:
    return bool(session.vouched_by) and session.stepped_up_at is None
