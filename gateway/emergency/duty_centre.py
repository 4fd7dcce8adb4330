"""Whose duty centre hears of a report."""

from __future__ import annotations

from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.session.recognise import recognise
from gateway.platform.state import gateway_of


async def duty_centre_of(request: Request, reporter: Caller) -> str:
    """The utility of the portal, whoever is logged in there.

    The one for training has no duty centre: there it is the practice of whoever practises. Refuses
    SignInNeeded to others.
    """
    gateway = gateway_of(request)
    if not gateway.portals.is_for_training(reporter.default_utility):
        return reporter.default_utility
    return (await recognise(request, gateway, required=True, any_origin=True)).utility
