"""Selection of the utility whose duty centre receives an emergency report."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.session.recognise import recognise
from gateway.platform.state import gateway_of


async def duty_centre_of(request: Request, reporter: Caller) -> str:
    """Return the utility that receives a report: the portal's, regardless of who is signed in.

    On the training portal it is the user's own practice utility; raises SignInNeeded if there is no
    session.
    """
    gateway = gateway_of(request)
    if not gateway.portals.is_for_training(reporter.default_utility):
        return reporter.default_utility
    return (await recognise(request, gateway, required=True, any_origin=True)).utility
