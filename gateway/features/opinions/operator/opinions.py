"""Operator portal pages to request, answer, withdraw and list opinions."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.opinions import (
    AnswerOpinion,
    ListUnits,
    ListWaitingOpinions,
    RequestOpinion,
    WithdrawOpinionRequest,
)
from services.cases.contract.operations.reading import GetCase
from services.chassis import clock
from services.chassis.norway import add_working_days

router = operator_pages()
Staff = Annotated[Caller, operator()]
Caseworker = Annotated[Caller, access_to(RequestOpinion)]
SUGGESTED_WORKING_DAYS = 5


@router.get("/uttalelser")
async def show_waiting(request: Request, caller: Staff) -> Response:
    """List the requests that the user must answer, and those that the user is waiting for."""
    waiting = await caller.call(ListWaitingOpinions())
    return await page(request, caller, "operator/opinions.html", waiting=waiting)


@router.get("/saker/{case_id}/uttalelser")
async def show_request_form(request: Request, caller: Caseworker, case_id: str) -> Response:
    """Show the form that asks a unit for its opinion."""
    case, units = await asyncio.gather(
        caller.call(GetCase(case_id=case_id)), caller.call(ListUnits())
    )
    return await page(
        request,
        caller,
        "operator/opinion_request.html",
        case=case,
        units=[unit for unit in units.items if unit.members],
        due_on=add_working_days(clock.today(), SUGGESTED_WORKING_DAYS).isoformat(),
    )


@router.post("/saker/{case_id}/uttalelser")
@on_refusal(show_request_form)
async def request_opinion(request: Request, caller: Caseworker, case_id: str) -> Response:
    """Ask a unit for its opinion."""
    values = (await read_form(request)).texts("unit_id", "question", "due_on")
    await submit(request, caller, RequestOpinion, case_id=case_id, **values)
    return _to_case(case_id)


async def _show_refused(
    request: Request, caller: Caller, case_id: str, opinion_id: str
) -> Response:
    """Show why an answer or withdrawal was refused, with the request's state and the typed text."""
    case = await caller.call(GetCase(case_id=case_id))
    opinion = next((each for each in case.opinions if each.opinion_id == opinion_id), None)
    return await page(request, caller, "operator/opinion.html", case=case, opinion=opinion)


@router.post("/saker/{case_id}/uttalelser/{opinion_id}/svar")
@on_refusal(_show_refused)
async def answer_opinion(
    request: Request, caller: Staff, case_id: str, opinion_id: str
) -> Response:
    """Give the unit's opinion."""
    answer = (await read_form(request)).text("answer")
    await submit(
        request, caller, AnswerOpinion, case_id=case_id, opinion_id=opinion_id, answer=answer
    )
    return _to_case(case_id)


@router.post("/saker/{case_id}/uttalelser/{opinion_id}/trekk")
@on_refusal(_show_refused)
async def withdraw_request(
    request: Request, caller: Caseworker, case_id: str, opinion_id: str
) -> Response:
    await submit(request, caller, WithdrawOpinionRequest, case_id=case_id, opinion_id=opinion_id)
    return _to_case(case_id)


def _to_case(case_id: str) -> Response:
    return redirect(f"/saker/{case_id}#uttalelser")
