"""RPC operations for sessions, switching firm or utility, and the account's security history."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work, autocommit
from services.chassis.messages import Nothing
from services.identity.contract.errors import (
    FirmNotFound,
    SessionEnded,
    SessionNotFound,
    UnknownUtility,
)
from services.identity.contract.operations.sessions import (
    ActFor,
    CheckSession,
    EndEverySession,
    EndSession,
    ListSecurityEvents,
    ListSessions,
)
from services.identity.contract.types.login import CheckedSession, SessionRow, SessionRows
from services.identity.contract.types.people import PersonView
from services.identity.contract.types.security import SecurityEvents
from services.identity.login.model.sessions import LoginSession
from services.identity.login.store import sessions
from services.identity.people import account, actors
from services.identity.people.actors import signer
from services.identity.people.caller import own_session, sso_only_utility
from services.identity.people.memberships import person_view, usable_memberships, usable_positions
from services.identity.people.rules.acting import Acting
from services.identity.people.rules.lifetimes import IDLE_REFRESH_INTERVAL, session_limits
from services.identity.people.security_events import AUDITED, security_event
from services.identity.people.store import audit_log
from services.identity.store import people, utilities


@autocommit
def check_session(request: CheckSession, work: Work) -> CheckedSession:
    """Validate a session secret, extend the idle timeout and return a service token.

    The token carries the user's current name, roles and firm approval. Raises SessionEnded, also
    for a session of the other portal.
    """
    session, person = sessions.get_by_secret(work.session, request.secret, request.portal, work.now)
    if session.portal == "operator":
        positions = usable_positions(work, person.person_id, session.vouched_by)
        actor, choices = (
            actors.operator(person, positions, session),
            actors.utilities_to_choose(positions),
        )
    else:
        firms = people.firms_of(work.session, person.person_id)
        actor, choices = (
            actors.contractor(work, person, firms, session),
            actors.firms_to_choose(firms),
        )
    if not request.passive and work.now - session.seen_at >= IDLE_REFRESH_INTERVAL:
        idle_until = work.now + session_limits(request.portal, actor.roles).idle
        sessions.record_use(work.session, session, work.now, idle_until)
    return CheckedSession(
        token=signer().current(actor),
        actor=actor,
        session_id=session.session_id,
        portal=request.portal,
        idle_until=min(session.idle_until, session.ends_at),
        ends_at=session.ends_at,
        choices=choices,
        introduce=request.portal not in person.introduced,
        remembered=session.remembered,
    )


def end_session(request: EndSession, work: Work) -> Nothing:
    """End the current session or another of the caller's sessions.

    Raises SessionNotFound for any other id, leaving the current session open.
    """
    session_id = request.session_id or work.actor.session_id
    current = session_id == work.actor.session_id
    try:
        session = sessions.lock(work.session, work.actor.user_id, session_id, work.now)
    except SessionEnded:
        if current:
            raise
        raise SessionNotFound from None
    if not current and sso_only_utility(work) not in ("", session.vouched_by):
        raise SessionNotFound
    account.end_session(work, session, "logged_out" if current else "ended_elsewhere")
    return Nothing()


def end_every_session(_request: EndEverySession, work: Work) -> Nothing:
    """End all the caller's sessions on both portals, including the current one and practice.

    From an SSO session, ends only sessions opened by the same provider.
    """
    account.Account.lock(work, work.actor.user_id).end_practice()
    for session in _visible_sessions(work):
        current = session.session_id == work.actor.session_id
        account.end_session(work, session, "logged_out" if current else "ended_elsewhere")
    return Nothing()


def list_sessions(_request: ListSessions, work: Work) -> SessionRows:
    """List the caller's active sessions on both portals, newest first.

    From an SSO session, lists only sessions opened by the same provider.
    """
    return SessionRows(
        items=[
            SessionRow(
                session_id=session.session_id,
                portal=session.portal,
                device=session.device,
                opened_at=session.opened_at,
                seen_at=session.seen_at,
                current=session.session_id == work.actor.session_id,
                remembered_until=session.ends_at if session.remembered else None,
            )
            for session in _visible_sessions(work)
        ]
    )


def act_for(request: ActFor, work: Work) -> PersonView:
    """Switch the session to another firm or, for staff, utility, from the next session check.

    A remembered session is shortened to that utility's period, which may end it. Raises
    FirmNotFound if the user is not in that firm at that utility, and UnknownUtility if a staff
    member has no position there that this session may use.
    """
    session = own_session(work)
    memberships = usable_memberships(work, session.person_id, session.vouched_by)
    wanted = Acting(request.utility, request.firm_id)
    if session.portal == "contractor":
        if wanted not in [Acting(p.firm.utility, p.firm.firm_id) for p in memberships.firms]:
            raise FirmNotFound
    elif wanted not in [Acting(position.utility) for position in memberships.positions]:
        raise UnknownUtility
    session.utility, session.firm_id = wanted.utility, wanted.firm_id
    if session.remembered:
        work.session.flush()
        days = utilities.remember_days(work.session, wanted.utility)
        sessions.limit_remembered(work.session, wanted.utility, days, person_id=session.person_id)
    return person_view(people.get(work.session, session.person_id), memberships, wanted)


def list_security_events(request: ListSecurityEvents, work: Work) -> SecurityEvents:
    after = cursors.read_time(request.cursor)
    entries = audit_log.of_person(
        work.session,
        work.actor.user_id,
        AUDITED,
        staff_of=sso_only_utility(work),
        before=int(after[1]) if after and after[1].isdecimal() else None,
        limit=request.limit + 1,
    )
    shown, cursor = paginate(
        entries, request.limit, lambda last: cursors.write(last.at, str(last.position))
    )
    return SecurityEvents(
        items=[event for event in map(security_event, shown) if event is not None],
        next=cursor,
    )


def _visible_sessions(work: Work) -> Sequence[LoginSession]:
    by = sso_only_utility(work)
    return sessions.of_person(work.session, work.actor.user_id, work.now, vouched_by=by)
