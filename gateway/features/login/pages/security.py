"""The account security pages ("Sikkerhet"): factors, sessions, security events and step-up."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.problem import Problem
from gateway.platform.session import Caller, SignedIn, cookies
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from gateway.ui.forms import FAILURES, problem_for, read_form, submit
from gateway.ui.page import local_path, page, redirect
from gateway.ui.routes import shared_pages
from gateway.ui.step_up import PATH, SECURITY, PendingForm
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.operations.sessions import (
    EndEverySession,
    EndSession,
    ListSecurityEvents,
    ListSessions,
)
from services.identity.contract.operations.step_up import SendStepUpCode, StepUp

router = shared_pages()
DONE = (
    "app",
    "app_fjernet",
    "passnokkel",
    "passnokkel_fjernet",
    "mobil",
    "passord",
    "okt",
    "ansattporten",
    "ansattporten_fjernet",
)
"""The accepted values of the `gjort` parameter, each of which selects a confirmation message."""
NEWEST = 5


@router.get(SECURITY)
async def show_security(
    request: Request, caller: SignedIn, gjort: Annotated[str, Query(max_length=40)] = ""
) -> Response:
    """Show the user's second factors, sessions and latest security events."""
    factors, sessions, events = await asyncio.gather(
        caller.call(GetFactors(utility=caller.default_utility)),
        caller.call(ListSessions()),
        caller.call(ListSecurityEvents(limit=NEWEST)),
    )
    return await page(
        request,
        caller,
        "shared/security/overview.html",
        factors=factors,
        sessions=sessions.items,
        events=events.items,
        done=gjort if gjort in DONE else "",
    )


@router.get(f"{SECURITY}/hendelser")
async def show_events(
    request: Request, caller: SignedIn, cursor: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """List all the user's security events, paginated."""
    events = await caller.call(ListSecurityEvents(cursor=cursor))
    return await page(request, caller, "shared/security/events.html", events=events)


@router.post("/min-side/okter/{session_id}/avslutt")
async def end_session(request: Request, caller: SignedIn, session_id: str) -> Response:
    """End a session on another device. This takes effect within seconds."""
    await submit(request, caller, EndSession, session_id=session_id)
    return redirect(f"{SECURITY}?gjort=okt#okter")


@router.post(f"{SECURITY}/logg-ut-overalt")
async def end_every_session(request: Request, caller: SignedIn) -> Response:
    """End all the user's sessions, including the current one."""
    await submit(request, caller, EndEverySession)
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    response = redirect("/logg-inn?utlogget=1")
    cookies.end_session(response)
    return response


@router.get(PATH)
async def show_step_up(
    request: Request, caller: SignedIn, til: Annotated[str, Query(max_length=500)] = ""
) -> Response:
    """Show the re-authentication form, which returns to the URL `til` afterwards."""
    return await step_up_page(request, caller, local_path(til, SECURITY))


@router.post(PATH)
async def step_up(request: Request, caller: SignedIn) -> Response:
    """Send a step-up code, or verify a factor and rotate the session secret.

    On success, the form that required the step-up is resubmitted.
    """
    form = await read_form(request)
    til, afterwards = local_path(form.text("til"), SECURITY), PendingForm.carried(form)
    try:
        if form.text("go") == "send":
            await submit(request, caller, SendStepUpCode, caller=caller.origin)
            return await step_up_page(request, caller, til, sent=True, afterwards=afterwards)
        opened = await submit(
            request, caller, StepUp, method=form.text("method", "sms"), code=form.text("code")
        )
    except FAILURES as failure:
        sent = form.text("sent") == "1"
        problem = problem_for(caller, failure)
        return await step_up_page(
            request, caller, til, sent=sent, problem=problem, afterwards=afterwards
        )
    gateway_of(request).part(SessionCheck).invalidate(caller.secret, caller.portal)
    response: Response
    if afterwards is None:
        response = redirect(til)
    else:
        proven = replace(caller, secret=opened.secret)
        template = "shared/security/go_on.html"
        response = await page(request, proven, template, afterwards=afterwards)
    cookies.open_session(response, opened)
    return response


async def step_up_page(
    request: Request,
    caller: Caller,
    til: str,
    *,
    sent: bool = False,
    problem: Problem | None = None,
    afterwards: PendingForm | None = None,
) -> Response:
    """Render the step-up form, carrying the interrupted form in hidden fields."""
    return await page(
        request,
        caller,
        "shared/security/step_up.html",
        factors=await caller.call(GetFactors()),
        til=til,
        carried=afterwards.carrying if afterwards else [],
        sent=sent,
        problem=problem,
    )
