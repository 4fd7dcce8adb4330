"""RPC operations for practice sandboxes."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import is_practice
from services.identity.contract.operations.practice import (
    CountPractices,
    EndPractices,
    EnterPractice,
    OpenPractice,
)
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.login import OpenedSession
from services.identity.contract.types.practice import PracticeCount, PracticeDoor
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.people.account import close_practice
from services.identity.practice import sandbox
from services.identity.practice.rules import OWN_FIRM, TICKET_LIFETIME
from services.identity.store import people, practices, utilities


def open_practice(request: OpenPractice, work: Work) -> PracticeDoor:
    """Return a login ticket for the caller's practice sandbox, creating the sandbox if needed.

    Also called from inside the sandbox to switch between the contractor and staff roles. Raises
    NoTraining and TooManyPractices, which leave the existing sandbox running.
    """
    actor, session = work.actor, work.session
    inside = is_practice(actor.utility)
    owner_id = practices.owner_of(session, actor.utility) if inside else actor.user_id
    owner = people.lock(session, owner_id)
    mine, cast = practices.lock_of(session, owner_id), None
    came_from = mine.came_from if inside and mine else actor.utility
    firm_name = mine.firm_name if inside and mine else actor.firm_name or OWN_FIRM
    if mine and request.afresh:
        close_practice(work, mine)
        session.flush()
        mine = None
    if mine is None:
        mine, cast = sandbox.begin(work, owner, came_from, firm_name)
    here: Portal = "operator" if actor.audience == "operator" else "contractor"
    portal = request.portal or here
    player = people.get(session, mine.colleague_id if request.as_colleague else mine.player_id)
    ticket, login = PendingLogin.start(work, player, LoginContext(portal, mine.utility), "practice")
    login.attempt.expires_at = work.now + TICKET_LIFETIME
    training = utilities.get_training(session).utility
    return PracticeDoor(ticket=ticket, portal=portal, utility=training, cast=cast)


def enter_practice(request: EnterPractice, work: Work) -> OpenedSession:
    login = PendingLogin.resume(work, request.ticket, "practice")
    return login.open_session(request.caller, "practice")


def count_practices(_request: CountPractices, work: Work) -> PracticeCount:
    return PracticeCount(count=practices.count(work.session, work.actor.utility))


def end_practices(_request: EndPractices, work: Work) -> PracticeCount:
    ended = practices.lock_active(work.session, came_from=work.actor.utility)
    for each in ended:
        close_practice(work, each)
    work.record(
        "practices_ended",
        chain=f"utility:{work.actor.utility}",
        facts={"count": len(ended)},
    )
    return PracticeCount(count=len(ended))
