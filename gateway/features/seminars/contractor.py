"""Contractor portal pages for viewing seminars ("Fagdager") and signing up."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Contractor, Public, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.professions import professions
from gateway.ui.routes import contractor_pages
from services.notify.contract.operations.seminar_invitations import (
    ChooseSeminarMail,
    EndSeminarMail,
    GetSeminarMail,
)
from services.notify.contract.operations.seminar_remarks import GiveFeedback
from services.notify.contract.operations.seminars import GetSeminar, ListSeminars
from services.notify.contract.operations.sign_ups import SignUpForSeminar, WithdrawSignUp

router = contractor_pages()
SpeaksForFirm = Annotated[Caller, access_to(ChooseSeminarMail)]


@router.get("/fagdager")
async def show_seminars(
    request: Request, caller: Public, cursor: Annotated[str, Query(max_length=100)] = ""
) -> Response:
    """List upcoming seminars, then past ones."""
    coming, held = await asyncio.gather(
        caller.call(ListSeminars(utility=caller.utility, limit=100)),
        caller.call(ListSeminars(utility=caller.utility, which="held", cursor=cursor)),
    )
    return await page(
        request,
        caller,
        "contractor/seminars.html",
        coming=[] if cursor else coming.items,
        held=held.items,
        next=held.next,
        mail=await or_none(caller.call(GetSeminarMail())) if caller.actor.firm_id else None,
    )


@router.post("/fagdager/invitasjoner")
@on_refusal(show_seminars)
async def choose_mail(request: Request, caller: SpeaksForFirm) -> Response:
    """Save whether the firm wants seminar invitations."""
    wanted = (await read_form(request)).text("wanted") == "yes"
    await submit(request, caller, ChooseSeminarMail, wanted=wanted)
    return redirect("/fagdager#invitasjoner")


@router.get("/fagdager/invitasjoner/avslutt/{secret}")
async def show_end(request: Request, caller: Public) -> Response:
    """Ask for confirmation of unsubscribing, because mail scanners open links."""
    return await page(request, caller, "contractor/end_invitations.html", ended=False)


@router.post("/fagdager/invitasjoner/avslutt/{secret}")
@on_refusal(show_end)
async def end_mail(request: Request, caller: Public, secret: str) -> Response:
    """Unsubscribe from seminar invitations."""
    await submit(request, caller, EndSeminarMail, secret=secret)
    return await page(request, caller, "contractor/end_invitations.html", ended=True)


@router.get("/fagdager/{slug}")
async def show_seminar(request: Request, caller: Public, slug: str) -> Response:
    """Show a seminar's programme and venue, and the firm's sign-ups."""
    seminar, known = await asyncio.gather(
        caller.call(GetSeminar(utility=caller.utility, slug=slug)), professions(caller)
    )
    return await page(
        request, caller, "contractor/seminar.html", seminar=seminar, professions=known
    )


@router.post("/fagdager/{slug}/tilbakemelding")
@on_refusal(show_seminar, feedback="useful")
async def give_feedback(request: Request, caller: Contractor, slug: str) -> Response:
    fields = (await read_form(request)).texts("useful", "text")
    feedback = {**fields, "useful": fields["useful"] or None}
    await submit(request, caller, GiveFeedback, slug=slug, feedback=feedback)
    return redirect(f"/fagdager/{slug}#tilbakemelding")


@router.get("/fagdager/{slug}/pamelding/{number}")
async def show_sign_up(request: Request, caller: SpeaksForFirm, slug: str, number: int) -> Response:
    seminar = await caller.call(GetSeminar(utility=caller.utility, slug=slug))
    slot = next((each for each in seminar.slots if each.number == number), None)
    if slot is None:
        raise PageNotFound
    own = next((each for each in seminar.own if each.slot == number), None)
    return await page(
        request, caller, "contractor/sign_up.html", seminar=seminar, slot=slot, own=own
    )


@router.post("/fagdager/{slug}/pamelding/{number}")
@on_refusal(show_sign_up, names="names")
async def sign_up(request: Request, caller: SpeaksForFirm, slug: str, number: int) -> Response:
    """Save a sign-up and return to the seminar page, which shows whether it is waitlisted."""
    form = await read_form(request)
    await submit(
        request,
        caller,
        SignUpForSeminar,
        slug=slug,
        slot=number,
        headcount=form.number("headcount"),
        names=[name for name in form.text("names").splitlines() if name.strip()],
        **form.texts("needs", "questions"),
    )
    return redirect(f"/fagdager/{slug}#pulje-{number}")


@router.post("/fagdager/{slug}/avbud/{number}")
@on_refusal(show_sign_up)
async def withdraw(request: Request, caller: SpeaksForFirm, slug: str, number: int) -> Response:
    """Withdraw the firm's sign-up for a slot."""
    await submit(request, caller, WithdrawSignUp, slug=slug, slot=number)
    return redirect(f"/fagdager/{slug}#pulje-{number}")
