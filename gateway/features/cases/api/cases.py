"""API routes for creating, listing and reading cases. State changes are in `actions`."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.features.cases.applicant import find_applicant
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.deficiencies import GetSubmissions
from services.cases.contract.operations.drafts import CheckCase, CreateCase, SaveForm
from services.cases.contract.operations.maps import GetCaseMap
from services.cases.contract.operations.publishing import RenewDraft
from services.cases.contract.operations.reading import GetCase, GetTimeline, ListCases
from services.cases.contract.types.case import CasePage, Timeline
from services.cases.contract.types.deficiencies import Submissions
from services.cases.contract.types.forms import CheckView
from services.cases.contract.types.map import CaseMap

router = resource("cases", *WRITES)


@router.post("/cases", status_code=201, summary="Create a draft case")
async def create_case(
    caller: Annotated[Caller, access_to(CreateCase)],
    request: Annotated[CreateCase, from_body(CreateCase, fill={"applicant": lambda _: None})],
) -> LabelledCase:
    request = request.model_copy(update={"applicant": await find_applicant(caller)})
    return with_labels(await caller.call(request), caller.language)


@router.get("/cases", summary="List the firm's cases or the utility's queue")
async def list_cases(
    caller: Annotated[Caller, access_to(ListCases)], request: Annotated[ListCases, Query()]
) -> CasePage:
    return await caller.call(request)


@router.get("/cases/{case_id}", summary="Get a case and its available actions")
async def get_case(caller: Annotated[Caller, access_to(GetCase)], case_id: PathId) -> LabelledCase:
    return with_labels(await caller.call(GetCase(case_id=case_id)), caller.language)


@router.patch("/cases/{case_id}/form", summary="Save a draft's answers")
async def save_form(
    caller: Annotated[Caller, access_to(SaveForm)],
    request: Annotated[SaveForm, from_body(SaveForm, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.post("/cases/{case_id}/form/renew", summary="Upgrade a draft to the newest form version")
async def renew_draft(
    caller: Annotated[Caller, access_to(RenewDraft)],
    request: Annotated[RenewDraft, from_body(RenewDraft, "case_id")],
) -> LabelledCase:
    return with_labels(await caller.call(request), caller.language)


@router.get("/cases/{case_id}/check", summary="Check what a draft needs before submission")
async def check_case(caller: Annotated[Caller, access_to(CheckCase)], case_id: PathId) -> CheckView:
    return await caller.call(CheckCase(case_id=case_id))


@router.get("/cases/{case_id}/timeline", summary="Get a case's timeline")
async def get_timeline(
    caller: Annotated[Caller, access_to(GetTimeline)], case_id: PathId
) -> Timeline:
    return await caller.call(GetTimeline(case_id=case_id))


@router.get(
    "/cases/{case_id}/map",
    summary="Get a case's properties, drawings and nearby open cases as GeoJSON",
)
async def get_case_map(
    caller: Annotated[Caller, access_to(GetCaseMap)], case_id: PathId
) -> CaseMap:
    return await caller.call(GetCaseMap(case_id=case_id))


@router.get(
    "/cases/{case_id}/submissions",
    summary="List a case's submissions with their field and file changes",
)
async def get_submissions(
    caller: Annotated[Caller, access_to(GetSubmissions)], case_id: PathId
) -> Submissions:
    return await caller.call(GetSubmissions(case_id=case_id))
