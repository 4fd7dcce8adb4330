"""A simulator of Sveve's JSON request for one SMS: https://sveve.no/apidok/send"""

from __future__ import annotations

import re
import secrets
from typing import Any, Literal

from fastapi import APIRouter
from pydantic import BaseModel, Field

from .message import Hook, Sms
from .texting import segments
from .twilio_http import apply_fault
from .world import TheWorld

router = APIRouter(prefix="/SMS", tags=["Sveve"])
MOBILE = re.compile(r"(?:\+47|0047)?([49]\d{7})")


class NewText(BaseModel):
    """The documented parameters, with their maximum lengths. The XML response is not simulated."""

    user: str
    passwd: str
    to: str
    msg: str = Field(max_length=1071)
    sender: str = Field(default="27333", alias="from", max_length=11)
    ref: str = Field(default="", max_length=36)
    f: Literal["json"]
    test: bool = False


@router.post("/SendMessage")
async def send(new: NewText, world: TheWorld) -> dict[str, Any]:
    """Send an SMS. Errors are in the body of a 200 response."""
    account, nothing = world.settings.sveve, {"msgOkCount": 0, "stdSMSCount": 0, "ids": []}
    if not account or (new.user, new.passwd) != (account["user"], account["password"]):
        return {"response": {**nothing, "fatalError": "Feil brukernavn/passord"}}
    mobile = MOBILE.fullmatch(new.to)
    if mobile is None:
        error = {"number": new.to, "message": "Telefonnummeret er ikke et mobilnummer"}
        return {"response": {**nothing, "errors": [error]}}
    sms = Sms(
        id=str(secrets.randbelow(2**31)),
        to=f"+47{mobile[1]}",
        sender=new.sender,
        body=new.msg,
        status="queued",
        callback=Hook(url=f"{world.settings.portal_url}/hooks/sveve/{account['report_secret']}"),
        carrier="sveve",
        client_ref=new.ref,
    )
    if not new.test:
        fault = world.fault_for("sms", sms.to)
        await apply_fault(fault)
        world.metrics.messages.labels("sms").inc()
        world.texting.send(sms, fault)
    return {"response": {"msgOkCount": 1, "stdSMSCount": segments(new.msg), "ids": [int(sms.id)]}}
