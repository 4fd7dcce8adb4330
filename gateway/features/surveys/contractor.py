"""The page for validating a survey file before submission ("Sjekk innmålingsfilen")."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.session import Contractor
from gateway.ui.forms import on_refusal, read_form
from gateway.ui.page import page
from gateway.ui.routes import contractor_pages
from gateway.ui.surveys import check_survey, survey_case
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.errors import FileTooLarge
from services.documents.contract.surveys import MOST_SURVEY_BYTES

router = contractor_pages()
PAGE = "contractor/survey_check.html"
CaseId = Annotated[str, Query(max_length=100)]


@router.get("/sjekk-innmaling")
async def show_check(request: Request, caller: Contractor, sak: CaseId = "") -> Response:
    """Show the survey validation form. With `sak`, the file is also checked against that case."""
    return await page(request, caller, PAGE, case_id=sak, survey=None, filename="")


@router.post("/sjekk-innmaling")
@on_refusal(show_check)
async def check_file(request: Request, caller: Contractor, sak: CaseId = "") -> Response:
    """Validate a survey file and show the result with the form for another attempt."""
    files = (await read_form(request)).files("file")
    if not files:
        raise InvalidRequest(errors=[FieldError(field="file", code="no_file")])
    if (files[0].size or 0) > MOST_SURVEY_BYTES:
        raise FileTooLarge(limit=MOST_SURVEY_BYTES)
    name = files[0].filename or ""
    case = await survey_case(caller, sak) if sak else None
    survey = await check_survey(caller, name, await files[0].read(), case)
    return await page(request, caller, PAGE, case_id=sak, survey=survey, filename=name)
