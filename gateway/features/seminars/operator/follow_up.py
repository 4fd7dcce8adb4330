"""Operator portal pages for a seminar's thank-you message, questions and feedback."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.features.seminars.operator.seminars import show_seminar
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.messages import FieldError, InvalidRequest
from services.notify.contract.operations.seminar_remarks import AnswerRemark, ListRemarks
from services.notify.contract.operations.seminars import GetSeminar, ThankForSeminar

router = operator_pages()
Editor = Annotated[Caller, access_to(ThankForSeminar)]


@router.post("/fagdager/{slug}/takk")
@on_refusal(show_seminar)
async def thank(request: Request, caller: Editor, slug: str) -> Response:
    """Publish a thank-you message on the seminar's page. The first one is also emailed."""
    thanks = (await read_form(request)).translations("thanks")
    await submit(request, caller, ThankForSeminar, slug=slug, thanks=thanks)
    return redirect(f"/fagdager/{slug}")


@router.get("/fagdager/{slug}/innspill")
async def show_remarks(request: Request, caller: Editor, slug: str) -> Response:
    """List a seminar's questions and feedback, with the average usefulness score."""
    seminar, found = await asyncio.gather(
        caller.call(GetSeminar(utility=caller.utility, slug=slug)),
        caller.call(ListRemarks(slug=slug)),
    )
    scores = [each.useful for each in found.items if each.useful]
    return await page(
        request,
        caller,
        "operator/remarks.html",
        seminar=seminar,
        remarks=found.items,
        count=len(scores),
        average=sum(scores) / len(scores) if scores else 0,
    )


@router.get("/fagdager/{slug}/innspill/{remark_id}")
async def show_remark(request: Request, caller: Editor, slug: str, remark_id: str) -> Response:
    """Show the form for answering a participant's question or feedback."""
    found = await caller.call(ListRemarks(slug=slug))
    remark = next((each for each in found.items if each.remark_id == remark_id), None)
    if remark is None:
        raise PageNotFound
    return await page(request, caller, "operator/remark.html", slug=slug, remark=remark)


@router.post("/fagdager/{slug}/innspill/{remark_id}")
@on_refusal(show_remark)
async def answer(request: Request, caller: Editor, slug: str, remark_id: str) -> Response:
    """Answer a participant's question or feedback, or close it without an answer."""
    form = await read_form(request)
    text = "" if form.text("go") == "close" else form.text("answer")
    if not text and form.text("go") != "close":
        raise InvalidRequest(errors=[FieldError(field="answer", code="missing")])
    shown = form.text("is_public") == "yes"
    await submit(
        request, caller, AnswerRemark, slug=slug, remark_id=remark_id, answer=text, is_public=shown
    )
    return redirect(f"/fagdager/{slug}/innspill")
