"""The sandbox's control API for tests: read messages, act as a phone user, inject faults."""

from typing import Annotated, Any, Literal

from fastapi import APIRouter, HTTPException, Query
from pydantic import BaseModel, ConfigDict, Field, model_validator

from services.notify.contract.telephony import TWILIO_RETRIES

from .accounts import TelephoneAccounts
from .conversation import NotListening
from .faults import LIFETIME, MODES, Mode, Target
from .ids import new_sid
from .message import Call, Hook, Kind, Mail, Message, Sms
from .parties import HIDDEN, canonical, is_phone
from .world import TheWorld

router = APIRouter(prefix="/api", tags=["Sandbox"])


class Reply(BaseModel):
    """A request to send an SMS to the portal. `to` defaults to the number that last wrote."""

    model_config = ConfigDict(populate_by_name=True)

    sender: str = Field(alias="from", max_length=30)
    body: str = Field(min_length=1, max_length=1600)
    to: str | None = Field(default=None, max_length=30)


class Press(BaseModel):
    """A request to press keys during a call."""

    call: str = Field(max_length=40)
    digit: str = Field(pattern=r"^[0-9*#]{1,32}$")


class Ring(BaseModel):
    """A request to call the portal's number. `utility` and `fallback` set the webhook URLs."""

    model_config = ConfigDict(populate_by_name=True)

    sender: str = Field(alias="from", max_length=30)
    utility: str = Field(default="fjordby", pattern="^[a-z0-9-]{1,40}$")
    fallback: str = Field(default="", max_length=500)


class HangUp(BaseModel):
    """A request to hang up a call."""

    call: str = Field(max_length=40)


class SetFault(BaseModel):
    """A request to inject a fault. Mode `none` clears it; target `all` means all that apply."""

    target: Target | Literal["all"]
    mode: Mode | Literal["none"]
    count: int | None = Field(default=None, ge=1, le=100_000)
    seconds: float | None = Field(default=None, gt=0, le=LIFETIME)
    to: str | None = Field(default=None, max_length=254)
    code: int | None = Field(default=None, ge=1, le=99_999)

    @model_validator(mode="after")
    def known(self) -> SetFault:
        """Reject a fault mode that the target does not support."""
        if not self.targets():
            raise ValueError(f"{self.target} does not support {self.mode}")
        return self

    def targets(self) -> list[Target]:
        requested = [target for target in MODES if self.target in {target, "all"}]
        return [target for target in requested if self.mode == "none" or self.mode in MODES[target]]


@router.get("/messages")
async def messages(
    world: TheWorld,
    to: Annotated[str | None, Query(max_length=254)] = None,
    kind: Kind | None = None,
    limit: Annotated[int, Query(ge=1, le=20_000)] = 20_000,
) -> list[dict[str, Any]]:
    """List the delivered messages, newest first."""
    found = (m for m in world.ledger.newest(to) if kind in {None, m.KIND})
    return [view(message) for message, _ in zip(found, range(limit), strict=False)]


@router.get("/messages/{id}")
async def message(id: str, world: TheWorld) -> dict[str, Any]:
    """Return one delivered message."""
    found = world.ledger.get(id)
    if found is None or not found.arrived:
        raise HTTPException(404, "no such message")
    return view(found)


@router.delete("/messages")
async def delete_messages(world: TheWorld) -> dict[str, int]:
    """Delete all messages from every phone and mailbox."""
    world.portal_mailbox.mails.clear()
    return {"deleted": world.ledger.clear()}


@router.post("/reply", status_code=201)
async def reply(request: Reply, world: TheWorld) -> dict[str, Any]:
    """Send an SMS to the portal. Responds with 502 if the portal does not accept it."""
    person = canonical(request.sender)
    if not is_phone(person):
        raise HTTPException(422, "from is not a phone number")
    to = canonical(request.to) if request.to else None
    sms = await world.texting.reply(person, request.body, to)
    if sms.status == "failed":
        raise HTTPException(502, "the portal did not accept the SMS")
    return view(sms)


@router.post("/ring", status_code=201)
async def ring(request: Ring, world: TheWorld) -> dict[str, Any]:
    """Place an inbound call to the duty centre, which follows the portal's TwiML."""
    person = canonical(request.sender)
    if not is_phone(person) and person != HIDDEN:
        raise HTTPException(422, "from is not a phone number")
    incoming = f"{world.settings.portal_url}/hooks/twilio/voice/incoming"
    call = Call(
        id=new_sid("CA"),
        to=world.settings.portal_number,
        sender=person,
        status="queued",
        direction="inbound",
        callback=Hook(url=f"{incoming}/ended?utility={request.utility}{TWILIO_RETRIES}"),
    )
    world.ledger.add(call)
    fallback = Hook(url=request.fallback, method="GET") if request.fallback else None
    first = Hook(url=f"{incoming}?utility={request.utility}")
    world.exchange.dial(call, first=first, fallback=fallback)
    return view(call)


@router.post("/press")
async def press(request: Press, world: TheWorld) -> dict[str, Any]:
    """Press keys and return the call after the portal responds, or 409 if no input is expected."""
    found = _call(request.call, world)
    try:
        await world.exchange.press(found.id, request.digit)
    except NotListening:
        raise HTTPException(409, "the call is not waiting for key input") from None
    return view(found)


@router.post("/hangup")
async def hang_up(request: HangUp, world: TheWorld) -> dict[str, Any]:
    """Hang up a call, or reject it if it is still ringing."""
    found = _call(request.call, world)
    await world.exchange.hang_up(found.id, "completed" if found.answered_at else "busy")
    return view(found)


@router.get("/faults")
async def faults(world: TheWorld) -> list[dict[str, Any]]:
    """List the active faults."""
    return [fault.view() for fault in world.faults.active()]


@router.post("/faults")
async def set_fault(request: SetFault, world: TheWorld) -> list[dict[str, Any]]:
    """Inject or clear a fault, and return the active faults."""
    for target in request.targets():
        if request.mode == "none":
            world.faults.lift(target)
        else:
            world.faults.set(
                target,
                request.mode,
                count=request.count,
                seconds=request.seconds,
                to=canonical(request.to) if request.to else None,
                code=request.code,
            )
    return await faults(world)


@router.put("/accounts")
async def set_accounts(accounts: TelephoneAccounts, world: TheWorld) -> TelephoneAccounts:
    """Replace the state of the telephone accounts; ``{}`` restores a correct set-up."""
    world.accounts = accounts
    return accounts


def view(message: Message) -> dict[str, Any]:
    """Serialise a message for the control API."""
    common: dict[str, Any] = {
        "id": message.id,
        "to": message.to,
        "from": message.sender,
        "body": message.text,
        "kind": message.KIND,
        "sent_at": message.sent_at.isoformat(),
        "status": message.status,
    }
    match message:
        case Sms():
            return common | {"direction": message.direction, "carrier": message.carrier}
        case Call():
            common |= {"carrier": message.carrier, "parent": message.parent}
            lines = [{"who": line.who, "text": line.text} for line in message.lines]
            return common | {"lines": lines, "listening": message.listening is not None}
        case Mail():
            files = [{"name": file.name, "size": file.size} for file in message.attachments]
            return common | {
                "subject": message.subject,
                "html": message.html,
                "attachments": files,
                "stop": message.stop,
                "reply_to": message.reply_to,
            }
    return common


def _call(id: str, world: TheWorld) -> Call:
    found = world.ledger.get(id)
    if not isinstance(found, Call) or not found.arrived:
        raise HTTPException(404, "no such call")
    return found
