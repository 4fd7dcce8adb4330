"""Selection of the utility whose duty centre receives an emergency report."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.session.recognise import recognise
from gateway.platform.state import gateway_of
from gateway.ui.site_context import SiteContextCache


async def duty_centre_of(request: Request, reporter: Caller, stated: str | None) -> str:
    """Return the utility that receives a report: the one that it states, or else the host's.

    Unknown and training utilities are ignored, because they have no one on call. On the training
    portal it is the user's own practice utility; raises SignInNeeded if there is no session.
    """
    gateway, here = gateway_of(request), reporter.default_utility
    if gateway.portals.is_for_training(here):
        return (await recognise(request, gateway, required=True, any_origin=True)).utility
    if not stated or stated == here or gateway.portals.is_for_training(stated):
        return here
    return stated if await gateway.part(SiteContextCache).may_exist(stated) else here
