"""Screens on a wall: each has a secret address, reads the board alone, and outlives every watch."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Nothing, RoleMissing
from services.identity.contract.errors import ScreenNotFound
from services.identity.contract.operations.screens import (
    CheckScreen,
    EndScreen,
    ListScreens,
    MakeScreen,
)
from services.identity.contract.types.screens import NewScreen, ScreenReader, Screens
from services.identity.people import actors
from services.identity.people.caller import ensure_stepped_up
from services.identity.secret_links import store
from services.identity.secret_links.model import Screen

KEEPERS = ("duty_officer", "administrator")
BOARD = "screen"
"""The only role a screen has: notify lets it read what is open, and no service lets it do more."""
SEEN_EVERY = timedelta(hours=1)
"""That it fetched the board is noted at most so often."""


def make_screen(request: MakeScreen, work: Work) -> NewScreen:
    """The secret is answered once, and a hash of it is kept.

    Raises RoleMissing, StepUpNeeded.
    """
    _ensure_keeper(work)
    ensure_stepped_up(work)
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


def list_screens(request: ListScreens, work: Work) -> Screens:
    """Raises RoleMissing."""
    del request
    _ensure_keeper(work)
    found = store.list_of(work.session, work.actor.utility)
    return Screens(items=[each.view() for each in found])


def end_screen(request: EndScreen, work: Work) -> Nothing:
    """Raises RoleMissing, ScreenNotFound."""
    _ensure_keeper(work)
    screen = work.session.get(Screen, request.screen_id)
    if screen is None or screen.utility != work.actor.utility:
        raise ScreenNotFound
    work.session.delete(screen)
    work.record("screen_ended", chain=f"screen:{screen.screen_id}", facts={"name": screen.name})
    return Nothing()


def check_screen(request: CheckScreen, work: Work) -> ScreenReader:
    """Raises ScreenNotFound."""
    screen = store.get_by_secret(work.session, request.secret, request.utility)
    if screen.seen_at is None or work.now - screen.seen_at >= SEEN_EVERY:
        screen.seen_at = work.now
    reader = Actor(
        audience="operator",
        user_id=screen.screen_id,
        name=screen.name,
        utility=screen.utility,
        session_id=screen.screen_id,
        roles=frozenset({BOARD}),
    )
    return ScreenReader(token=actors.signer().sign(reader))


def _ensure_keeper(work: Work) -> None:
    if work.actor.audience != "operator" or not work.actor.has(*KEEPERS):
        raise RoleMissing(needs=KEEPERS[0])
