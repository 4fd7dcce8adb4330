"""Wall screens: the identity service verifies the secret URL, and notify lists the incidents."""

from __future__ import annotations

from typing import NamedTuple

from fastapi import Request

from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import RemoteRefusal, or_none
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.identity.contract.operations.screens import CheckScreen
from services.identity.contract.types.screens import NewScreen
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.water_left_off import ListWaterLeftOff
from services.notify.contract.types.incidents import IncidentRow, PlaceLeftOff
from services.notify.contract.types.on_call import OnCallNow

SOUND = "#lyd"
"""The URL fragment that enables the board's alarm sound on load, if the browser allows it."""


class Board(NamedTuple):
    """The open incidents, most severe first, who is on call, and where the water was left off."""

    rows: list[IncidentRow]
    on_call: OnCallNow | None
    left_off: list[PlaceLeftOff]


def screen_url(request: Request, caller: Caller, made: NewScreen) -> str:
    """Return the secret URL to open on a wall screen."""
    home = gateway_of(request).portals.url_of(caller.portal, caller.utility)
    return f"{home}/tavle/{made.secret}{SOUND}"


async def read_board(request: Request, caller: Caller, secret: str) -> Board:
    """Return what a wall screen shows. Raises ScreenNotFound.

    Invalid secrets count towards the rate limit. The screen's token allows only these queries and
    never leaves the gateway.
    """
    wrong = gateway_of(request).rates.wrong_secrets
    wrong.ensure_room(caller.address)
    try:
        screen = await caller.call(CheckScreen(secret=secret, utility=caller.utility))
    except RemoteRefusal:
        wrong.count(caller.address)
        raise
    proven = {"token": screen.token, "trace": caller.trace}
    found = await caller.services.call(ListIncidents(open_only=True), **proven)
    on_call = await or_none(caller.services.call(GetOnCall(), **proven), within=MAX_WAIT)
    left_off = await or_none(caller.services.call(ListWaterLeftOff(), **proven), within=MAX_WAIT)
    return Board(found.items, on_call, left_off.items if left_off else [])
