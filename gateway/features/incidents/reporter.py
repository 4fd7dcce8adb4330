"""Prefills the emergency form for a logged-in reporter, with a short timeout."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from dataclasses import dataclass, replace

from fastapi import Request

from gateway.platform.rpc import CallFailed
from gateway.platform.session import Caller
from gateway.platform.session.recognise import recognise
from gateway.platform.state import gateway_of
from services.chassis.messages import Actor, Refusal
from services.notify.contract.operations.housekeeping import ExportMine

LONGEST_WAIT = 1.0


@dataclass(frozen=True)
class KnownReporter:
    """A reporter's prefilled details. Empty for an anonymous client."""

    caller: Caller
    name: str = ""
    phone: str = ""
    role: str = "other"
    firm: str = ""
    orgnr: str = ""


async def find_reporter(request: Request, anonymous: Caller) -> KnownReporter:
    """Return the reporter's details, waiting at most one second.

    The reporter is anonymous if the identity service is down.
    """
    found = KnownReporter(anonymous)
    with suppress(CallFailed, Refusal, TimeoutError):
        async with asyncio.timeout(LONGEST_WAIT):
            caller = await recognise(request, gateway_of(request), required=False, any_origin=True)
            if caller.session is None:
                return found
            actor = caller.actor
            firm = {"firm": actor.firm_name, "orgnr": actor.firm_orgnr}
            found = KnownReporter(caller, name=actor.name, role=_role_of(actor), **firm)
            contact = (await caller.call(ExportMine(limit=1))).items[:1]
            phone = contact[0].details.get("mobile") if contact else None
            found = replace(found, phone=phone or "")
    return found


def _role_of(actor: Actor) -> str:
    """Return the reporter role for the actor's professions. Consultants count as `other`."""
    return next(
        (role for role in ("rorlegger", "entreprenor") if role in actor.professions), "other"
    )
