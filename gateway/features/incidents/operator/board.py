"""The duty centre's incident board, and the wall screens that show it without a login."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Path, Request, Response

from gateway.features.incidents.screens import Board, read_board, screen_url
from gateway.platform.session import Caller, access_to, operator, public
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.on_call import on_call_now
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.water_left_off import places_left_off
from services.identity.contract.operations.screens import EndScreen, ListScreens, MakeScreen
from services.notify.contract.operations.incidents import ListIncidents

router = operator_pages()
Staff = Annotated[Caller, operator()]
ScreenManager = Annotated[Caller, access_to(MakeScreen)]
Wall = Annotated[Caller, public(portal="operator")]


@router.get("/tavle")
async def show_board(request: Request, caller: Staff) -> Response:
    """Show the board of open incidents, most severe first. The page refreshes its own list."""
    rows = (await caller.call(ListIncidents(open_only=True))).items
    board = Board(rows, await on_call_now(caller, modules_off=()), await places_left_off(caller))
    return await _board(request, caller, board, "/tavle")


@router.get("/tavle/{secret}")
async def show_screen(
    request: Request, caller: Wall, secret: Annotated[str, Path(max_length=200)]
) -> Response:
    """Show the board on a wall screen, authenticated by its secret URL and without navigation."""
    board = await read_board(request, caller, secret)
    return await _board(request, caller, board, f"/tavle/{secret}", alone=True)


async def _board(
    request: Request,
    caller: Caller,
    board: Board,
    address: str,
    *,
    alone: bool = False,
) -> Response:
    shown: dict[str, Any] = {**board._asdict(), "address": address, "alone": alone}
    if request.headers.get("hx-request"):
        return fragment(request, caller, "operator/parts/board.html", **shown)
    return await page(request, caller, "operator/board.html", **shown)


@router.get("/skjermer")
async def show_screens(request: Request, caller: ScreenManager) -> Response:
    return await _screens(request, caller)


@router.post("/skjermer")
@on_refusal(show_screens)
async def make_screen(request: Request, caller: ScreenManager) -> Response:
    """Register a wall screen and show its URL once. The URL is not stored."""
    made = await submit(request, caller, MakeScreen, name=(await read_form(request)).text("name"))
    return await _screens(request, caller, screen_url(request, caller, made))


@router.post("/skjermer/{screen_id}/avslutt")
async def end_screen(request: Request, caller: ScreenManager, screen_id: str) -> Response:
    """Revoke a wall screen's URL."""
    await submit(request, caller, EndScreen, screen_id=screen_id)
    return redirect("/skjermer")


async def _screens(request: Request, caller: Caller, made: str = "") -> Response:
    return await page(
        request,
        caller,
        "operator/screens.html",
        status=201 if made else None,
        screens=(await caller.call(ListScreens())).items,
        made=made,
    )
