"""Operator portal pages for a seminar's sign-up list, name badges and attendance."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.notify.contract.operations.seminars import GetSeminar
from services.notify.contract.operations.sign_ups import ListSignUps, RecordAttendance

router = operator_pages()
Editor = Annotated[Caller, access_to(RecordAttendance)]


@router.get("/fagdager/{slug}/pameldte")
async def show_sign_ups(request: Request, caller: Editor, slug: str) -> Response:
    """List each slot's confirmed and waitlisted sign-ups."""
    return await _show(request, caller, slug, "operator/sign_ups.html")


@router.get("/fagdager/{slug}/navneskilt")
async def show_badges(request: Request, caller: Editor, slug: str) -> Response:
    """Show printable name badges, one per seat."""
    return await _show(request, caller, slug, "operator/badges.html")


@router.get("/fagdager/{slug}/oppmote")
async def show_attendance(request: Request, caller: Editor, slug: str) -> Response:
    """Show the attendance page, designed for checking firms in on a phone."""
    return await _show(request, caller, slug, "operator/attendance.html")


@router.post("/fagdager/{slug}/oppmote/{number}")
@on_refusal(show_attendance)
async def count(request: Request, caller: Editor, slug: str, number: int) -> Response:
    """Record how many people from a firm attended, and return to its row in the list."""
    form = await read_form(request)
    firm, came = form.text("sign_up_id"), form.number("came")
    await submit(
        request, caller, RecordAttendance, slug=slug, slot=number, sign_up_id=firm, came=came
    )
    return redirect(f"/fagdager/{slug}/oppmote#{firm or f'andre-{number}'}")


async def _show(request: Request, caller: Caller, slug: str, template: str) -> Response:
    seminar, found = await asyncio.gather(
        caller.call(GetSeminar(utility=caller.utility, slug=slug)),
        caller.call(ListSignUps(slug=slug)),
    )
    return await page(request, caller, template, seminar=seminar, sign_ups=found.items)
