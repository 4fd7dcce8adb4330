"""API routes that show and accept an invitation."""

from __future__ import annotations

from typing import Annotated

from fastapi import Body, Path, Request, Response

from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Public
from gateway.ui.forms import validate
from gateway.ui.page import has_sms
from services.chassis.messages import Message
from services.chassis.norway import Mobile
from services.identity.contract.operations.invitations import (
    AcceptInvitation,
    BeginJoining,
    ConfirmJoining,
    JoinWithoutMobile,
    OpenInvitationLink,
    ResendJoiningCode,
)
from services.identity.contract.types.enums import Language, Name, SecretText
from services.identity.contract.types.invitations import Joined, JoiningStep, OpenInvitation

router = resource("invitations", *WRITES)
Token = Annotated[str, Path(min_length=1, max_length=200)]


class InvitationAnswer(Message):
    """The reply to an invitation.

    A logged-in user sends an empty body to accept. A new user first sends name, mobile and
    password, then the SMS code. On a site without SMS, name and password complete it.
    """

    name: Name | None = None
    mobile: Mobile | None = None
    password: Annotated[str, Body(max_length=128)] | None = None
    language: Language = "nb"
    code: SecretText | None = None


@router.get("/invitations/{token}", summary="Get an invitation by its token")
async def open_invitation(caller: Public, token: Token) -> OpenInvitation:
    return await caller.call(OpenInvitationLink(token=token, caller=caller.origin))


@router.post("/invitations/{token}", summary="Accept an invitation")
async def answer_invitation(
    http: Request,
    caller: Public,
    token: Token,
    answer: Annotated[InvitationAnswer | None, STRICT_JSON] = None,
) -> Joined | JoiningStep:
    given = answer or InvitationAnswer()
    if given.code is not None:
        return await caller.call(ConfirmJoining(token=token, code=given.code))
    if caller.session and given.name is None:
        return await caller.call(AcceptInvitation(token=token))
    details = given.model_dump(include={"name", "password", "language"}, exclude_none=True)
    details["token"] = token
    if not (given.mobile and has_sms(http)):
        return (await caller.call(validate(JoinWithoutMobile, details))).joined
    details |= {"mobile": given.mobile, "caller": caller.origin}
    return await caller.call(validate(BeginJoining, details))


@router.post(
    "/invitations/{token}/resend", status_code=202, summary="Resend the SMS code for an invitation"
)
async def resend_joining_code(caller: Public, token: Token) -> Response:
    await caller.call(ResendJoiningCode(token=token, caller=caller.origin))
    return Response(status_code=202)
