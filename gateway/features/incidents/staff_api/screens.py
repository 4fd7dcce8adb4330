"""Staff API routes for the wall screens that show the incident board without a login."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.features.incidents.screens import screen_url
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.screens import EndScreen, ListScreens, MakeScreen
from services.identity.contract.types.screens import ScreenView

router = resource("operator: incidents", *WRITES)


class OpenScreen(ScreenView):
    """A newly registered wall screen. Its secret `url` is returned only once."""

    url: str


router.forward("GET", "/operator/screens", ListScreens)
router.forward("DELETE", "/operator/screens/{screen_id}", EndScreen, 204)


@router.post("/operator/screens", status_code=201, summary="Register a wall screen")
async def make_screen(
    http: Request,
    caller: Annotated[Caller, access_to(MakeScreen)],
    request: Annotated[MakeScreen, from_body(MakeScreen)],
) -> OpenScreen:
    made = await caller.call(request)
    return OpenScreen(**made.model_dump(exclude={"secret"}), url=screen_url(http, caller, made))
