"""API routes for two-factor login and session management."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from fastapi import Request, Response
from pydantic import Field

from gateway.platform.api.bodies import from_body
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Public, SignedIn, cookies
from gateway.platform.session.check import SessionCheck
from gateway.platform.session.cookies import login_attempt
from gateway.platform.state import gateway_of
from services.chassis import clock
from services.chassis.messages import Message
from services.identity.contract.operations.login import (
    AskLoginPasskey,
    AskPasswordlessChallenge,
    BeginAppEnrolment,
    BeginLogin,
    BeginMobileEnrolment,
    CompleteFactor,
    ConfirmAppEnrolment,
    ConfirmMobileEnrolment,
    GetLoginOptions,
    LogInWithPasskey,
    ResendCode,
)
from services.identity.contract.operations.sessions import EndEverySession, EndSession, ListSessions
from services.identity.contract.types.enums import FactorMethod, SecretText
from services.identity.contract.types.factors import FactorAnswer, NewTotp, PasskeyOptions
from services.identity.contract.types.login import LoginOptions, OpenedSession
from services.identity.contract.types.people import PersonView

router = resource("sessions", *WRITES)


class NextStep(Message):
    """The next step of a login. The login attempt's id is stored in a cookie."""

    next: Literal["factor", "enrol_mobile", "enrol_app"]
    methods: list[FactorMethod]
    hint: str
    resend_after: int
    code_withheld: bool = False
    """Whether `prefer_passkey` suppressed the SMS code. Ask for a resend to get one."""


class PasskeyLogin(Message):
    """A login with a passkey alone. `credential` is the browser's WebAuthn response as JSON.

    Set `remember` to stay logged in for as long as the utility allows, and `token` to receive a
    Bearer token instead of a cookie.
    """

    credential: FactorAnswer
    firm_id: str = Field(default="", max_length=100)
    remember: bool = False
    token: bool = False


class Factor(Message):
    """A second factor. For a passkey, `code` is the browser's WebAuthn response as JSON.

    Set `token` to receive a Bearer token instead of a cookie.
    """

    method: FactorMethod = "sms"
    code: FactorAnswer
    token: bool = False


class MobileConfirmation(Message):
    """The verification code sent to a newly registered mobile number."""

    code: SecretText
    token: bool = False


class EnrolmentProof(Message):
    """The token from the link that was emailed during this login."""

    proof: SecretText


class AppConfirmation(EnrolmentProof):
    """The first code from a new authenticator app."""

    code: SecretText
    token: bool = False


class SignedInPerson(PersonView):
    """The signed-in user and the session's expiry, with an access token if one was requested."""

    session_id: str
    ends_at: datetime
    access_token: str | None = None
    expires_in: int | None = None
    """Seconds until the session expires, regardless of activity."""


_begin = from_body(
    BeginLogin,
    fill={
        "portal": lambda c: c.portal,
        "utility": lambda c: c.default_utility,
        "caller": lambda c: c.origin,
        "attempt": lambda _: "",
    },
)

router.forward("GET", "/sessions", ListSessions)
router.forward(
    "DELETE",
    "/sessions/{session_id}",
    EndSession,
    204,
    name="end_one_session",
    summary="End one of your sessions",
)


@router.get("/sessions/options", summary="Get the ways of logging in that this portal offers")
async def get_login_options(caller: Public) -> LoginOptions:
    return await caller.call(GetLoginOptions(portal=caller.portal, utility=caller.default_utility))


@router.get("/sessions/passkey/options", summary="Get a challenge for a login without a password")
async def ask_passwordless_challenge(caller: Public) -> PasskeyOptions:
    return await caller.call(AskPasswordlessChallenge(portal=caller.portal))


@router.post(
    "/sessions/passkey",
    status_code=201,
    response_model_exclude_none=True,
    summary="Log in with a passkey that verifies its user",
)
async def log_in_with_passkey(
    response: Response, caller: Public, login: Annotated[PasskeyLogin, STRICT_JSON]
) -> SignedInPerson:
    opened = await caller.call(
        LogInWithPasskey(
            **login.model_dump(exclude={"token"}),
            portal=caller.portal,
            utility=caller.default_utility,
            caller=caller.origin,
        )
    )
    return signed_in_person(response, opened, token=login.token)


@router.post("/sessions", status_code=201, summary="Start a login and send the SMS code")
async def begin_login(
    response: Response, caller: Public, request: Annotated[BeginLogin, _begin]
) -> NextStep:
    step = await caller.call(request)
    cookies.begin_attempt(response, step.attempt)
    return NextStep(**step.model_dump(exclude={"attempt"}))


@router.post(
    "/sessions/current/factor",
    response_model_exclude_none=True,
    summary="Complete a login with a second factor",
)
async def complete_factor(
    http: Request, response: Response, caller: Public, factor: Annotated[Factor, STRICT_JSON]
) -> SignedInPerson:
    opened = await caller.call(
        CompleteFactor(
            attempt=login_attempt(http),
            method=factor.method,
            code=factor.code,
            caller=caller.origin,
        )
    )
    return signed_in_person(response, opened, token=factor.token)


@router.post("/sessions/current/factor/options", summary="Get a passkey challenge for the login")
async def ask_login_passkey(http: Request, caller: Public) -> PasskeyOptions:
    return await caller.call(AskLoginPasskey(attempt=login_attempt(http)))


@router.post(
    "/sessions/current/factor/resend", status_code=202, summary="Resend the login's SMS code"
)
async def resend_code(http: Request, caller: Public) -> Response:
    await caller.call(ResendCode(attempt=login_attempt(http), caller=caller.origin))
    return Response(status_code=202)


@router.post(
    "/sessions/current/mobile", status_code=202, summary="Register a mobile number during login"
)
async def begin_mobile_enrolment(
    http: Request,
    caller: Public,
    request: Annotated[
        BeginMobileEnrolment,
        from_body(
            BeginMobileEnrolment,
            fill={"attempt": lambda _: "-", "caller": lambda c: c.origin},
        ),
    ],
) -> Response:
    await caller.call(request.model_copy(update={"attempt": login_attempt(http)}))
    return Response(status_code=202)


@router.post(
    "/sessions/current/mobile/confirm",
    response_model_exclude_none=True,
    summary="Confirm the mobile number and complete the login",
)
async def confirm_mobile_enrolment(
    http: Request,
    response: Response,
    caller: Public,
    confirmation: Annotated[MobileConfirmation, STRICT_JSON],
) -> SignedInPerson:
    opened = await caller.call(
        ConfirmMobileEnrolment(
            attempt=login_attempt(http), code=confirmation.code, caller=caller.origin
        )
    )
    return signed_in_person(response, opened, token=confirmation.token)


@router.post("/sessions/current/app", summary="Get an authenticator app's key during login")
async def begin_app_enrolment(
    http: Request, caller: Public, body: Annotated[EnrolmentProof, STRICT_JSON]
) -> NewTotp:
    return await caller.call(BeginAppEnrolment(attempt=login_attempt(http), proof=body.proof))


@router.post(
    "/sessions/current/app/confirm",
    response_model_exclude_none=True,
    summary="Confirm the authenticator app and complete the login",
)
async def confirm_app_enrolment(
    http: Request, response: Response, caller: Public, body: Annotated[AppConfirmation, STRICT_JSON]
) -> SignedInPerson:
    request = ConfirmAppEnrolment(
        attempt=login_attempt(http), proof=body.proof, code=body.code, caller=caller.origin
    )
    return signed_in_person(response, await caller.call(request), token=body.token)


@router.delete("/sessions", status_code=204, summary="Log out of all sessions")
async def end_every_session(http: Request, caller: SignedIn) -> Response:
    await caller.call(EndEverySession())
    gateway_of(http).part(SessionCheck).invalidate(caller.secret, caller.portal)
    response = Response(status_code=204)
    cookies.end_session(response)
    return response


@router.delete("/sessions/current", status_code=204, summary="Log out")
async def end_current_session(http: Request, caller: SignedIn) -> Response:
    await caller.call(EndSession())
    gateway_of(http).part(SessionCheck).invalidate(caller.secret, caller.portal)
    response = Response(status_code=204)
    cookies.end_session(response)
    return response


def signed_in_person(response: Response, opened: OpenedSession, *, token: bool) -> SignedInPerson:
    """Return the signed-in user, delivering the session as cookies or as a token, never both."""
    if not token:
        cookies.open_session(response, opened)
        cookies.set_device(response, opened.known_as)
    return SignedInPerson(
        **dict(opened.person),
        session_id=opened.session_id,
        ends_at=opened.ends_at,
        access_token=opened.secret if token else None,
        expires_in=int((opened.ends_at - clock.now()).total_seconds()) if token else None,
    )
