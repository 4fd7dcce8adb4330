"""Selection of the utility whose duty centre receives an emergency report."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.session.recognise import recognise
from gateway.platform.state import Gateway, gateway_of
from gateway.ui.site_context import SiteContextCache
from services.chassis.messages import is_practice


def utilities_to_report_to(gateway: Gateway, caller: Caller, wanted: str) -> list[str]:
    """Return the host's utility and the session's, with the one that the form is for first.

    That is the `wanted` one, or else the host's, unless the session's utility shares the host.
    """
    host, own, url_of = caller.default_utility, caller.utility, gateway.portals.url_of
    if own == host or is_practice(own):
        return [own]
    shares_host = url_of("contractor", own) == url_of("contractor", host)
    return [own, host] if wanted == own or (shares_host and wanted != host) else [host, own]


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
