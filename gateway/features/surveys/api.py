"""API routes for validating as-built survey files (innmåling) and reading them as GeoJSON."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request
from fastapi.responses import JSONResponse
from starlette.datastructures import UploadFile

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from gateway.ui.surveys import check_survey, survey_case
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.operations import CheckSurvey, GetSurveyMap
from services.documents.contract.surveys import SurveyMap, SurveyView

router = resource("surveys", *WRITES)
_FORM: dict[str, Any] = {
    "requestBody": {
        "required": True,
        "content": {
            "multipart/form-data": {
                "schema": {
                    "type": "object",
                    "required": ["file"],
                    "properties": {
                        "file": {
                            "type": "string",
                            "contentMediaType": "application/octet-stream",
                            "description": "SOSI, KOF, GMI or GeoJSON, at most 8 MiB",
                        },
                        "case_id": {
                            "type": "string",
                            "description": "Also check the location and objects against this case",
                        },
                    },
                }
            }
        },
    }
}


class GeoJson(JSONResponse):
    """A JSON response with the GeoJSON media type."""

    media_type = "application/geo+json"


@router.post(
    "/survey-checks",
    summary="Validate a survey file without storing it, reporting errors by line",
    openapi_extra=_FORM,
)
async def check_survey_file(
    http: Request, caller: Annotated[Caller, access_to(CheckSurvey)]
) -> SurveyView:
    async with http.form() as form:
        file, case_id = form.get("file"), form.get("case_id")
        if not isinstance(file, UploadFile):
            raise InvalidRequest(errors=[FieldError(field="file", code="no_file")])
        content = await file.read()
    case = await survey_case(caller, case_id) if isinstance(case_id, str) and case_id else None
    return await check_survey(caller, file.filename or "", content, case)


@router.get(
    "/documents/{document_id}/geojson",
    summary="Get a survey's points and lines as GeoJSON",
    response_class=GeoJson,
)
async def read_survey_map(
    caller: Annotated[Caller, access_to(GetSurveyMap)], document_id: PathId
) -> SurveyMap:
    return await caller.call(GetSurveyMap(document_id=document_id))
