"""API routes for creating, listing and reading cases. State changes are in `actions`."""

from __future__ import annotations

from typing import Annotated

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
from services.cases.contract.types.forms import CheckView

router = resource("cases", *WRITES)

router.forward("GET", "/cases", ListCases)
router.forward("GET", "/cases/{case_id}", GetCase)
router.forward("PATCH", "/cases/{case_id}/form", SaveForm)
router.forward("POST", "/cases/{case_id}/form/renew", RenewDraft)
router.forward("GET", "/cases/{case_id}/timeline", GetTimeline)
router.forward("GET", "/cases/{case_id}/map", GetCaseMap)
router.forward("GET", "/cases/{case_id}/submissions", GetSubmissions)


@router.post("/cases", status_code=201, summary="Create a draft case")
async def create_case(
    caller: Annotated[Caller, access_to(CreateCase)],
    request: Annotated[CreateCase, from_body(CreateCase, fill={"applicant": lambda _: None})],
) -> LabelledCase:
    request = request.model_copy(update={"applicant": await find_applicant(caller)})
    return with_labels(await caller.call(request), caller.language)


@router.get("/cases/{case_id}/check", summary="Check what a draft needs before submission")
async def check_case(caller: Annotated[Caller, access_to(CheckCase)], case_id: PathId) -> CheckView:
    return await caller.call(CheckCase(case_id=case_id))
