"""RPC operations for wall displays, which read the duty centre's board by secret URL."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import ids
from services.chassis.db import restores
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Nothing
from services.identity.contract.errors import ScreenNotFound
from services.identity.contract.operations.screens import (
    CheckScreen,
    EndScreen,
    ListScreens,
    MakeScreen,
)
from services.identity.contract.types.screens import NewScreen, ScreenReader, Screens
from services.identity.people import actors
from services.identity.secret_links import store
from services.identity.secret_links.model import Screen

SCREEN_ROLE = "screen"
"""The only role of a wall display. It can read open incidents in notify and nothing else."""
LAST_SEEN_INTERVAL = timedelta(hours=1)
"""Minimum interval between updates of a display's last-seen time."""


def make_screen(request: MakeScreen, work: Work) -> NewScreen:
    """Create a wall display. The secret is returned once; only its hash is stored."""
    secret = ids.secret()
    screen = Screen(
        screen_id=ids.new_id(),
        secret_hash=store.secret_hash(secret),
        utility=work.actor.utility,
        name=request.name,
        made_at=work.now,
    )
    work.session.add(screen)
    work.record("screen_made", chain=f"screen:{screen.screen_id}", facts={"name": screen.name})
    return NewScreen(**dict(screen.view()), secret=secret)


def list_screens(_request: ListScreens, work: Work) -> Screens:
    found = store.list_of(work.session, work.actor.utility)
    return Screens(items=[each.view() for each in found])


def end_screen(request: EndScreen, work: Work) -> Nothing:
    screen = work.session.get(Screen, request.screen_id)
    if screen is None or screen.utility != work.actor.utility:
        raise ScreenNotFound
    work.session.delete(screen)
    work.record("screen_ended", chain=f"screen:{screen.screen_id}", facts={"name": screen.name})
    return Nothing()


def check_screen(request: CheckScreen, work: Work) -> ScreenReader:
    screen = store.get_by_secret(work.session, request.secret, request.utility)
    restores.ensure_not_paused(work.session, screen.utility)
    if screen.seen_at is None or work.now - screen.seen_at >= LAST_SEEN_INTERVAL:
        screen.seen_at = work.now
    reader = Actor(
        audience="operator",
        user_id=screen.screen_id,
        name=screen.name,
        utility=screen.utility,
        session_id=screen.screen_id,
        roles=frozenset({SCREEN_ROLE}),
    )
    return ScreenReader(token=actors.signer().sign(reader))
