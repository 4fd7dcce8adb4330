"""API routes for comparing a case's survey with its permit, and for its as-built package."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Annotated

from fastapi import Query, Request, Response
from starlette.background import BackgroundTask
from starlette.responses import StreamingResponse

from gateway.features.as_built.comparison import compare_survey
from gateway.features.documents.case_archive import ZipEntry, stream_zip
from gateway.platform.api.bodies import PathId
from gateway.platform.api.downloads import SANDBOX, disposition
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, access_to
from gateway.platform.state import gateway_of
from services.cases.contract.operations.as_built import GetAsBuiltBasis
from services.chassis.messages.as_built import AsBuiltBasis
from services.chassis.messages.refusal import ScopeMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.as_built import AsBuiltPackage, SurveyComparison
from services.documents.contract.operations.as_built import CompareSurvey, OpenAsBuiltPackage

router = resource("surveys", *SESSION, 409)


@router.get(
    "/cases/{case_id}/survey-comparison",
    summary="Compare the delivered survey with the permit",
    description="A key also needs the scope `cases:read`.",
)
async def get_survey_comparison(
    caller: Annotated[Caller, access_to(CompareSurvey)], case_id: PathId
) -> SurveyComparison:
    return await compare_survey(caller, await _basis(caller, case_id))


@router.get(
    "/cases/{case_id}/as-built.zip",
    response_class=Response,
    summary="Download the approved survey and photos as one package",
    description="A key also needs the scope `cases:read`.",
    responses={
        200: {
            "content": {"application/zip": {}},
            "description": "A manifest, GeoJSON, the delivered survey files and the photos",
        }
    },
)
async def read_as_built_package(
    http: Request,
    caller: Annotated[Caller, access_to(OpenAsBuiltPackage)],
    case_id: PathId,
    projected: Annotated[bool, Query(description="Use the utility's coordinate system")] = False,
) -> Response:
    basis, objects = await _basis(caller, case_id), gateway_of(http).objects
    package = await caller.call(OpenAsBuiltPackage(basis=basis, projected=projected))
    return StreamingResponse(
        zipped(objects, package),
        media_type="application/zip",
        headers={
            "Content-Disposition": disposition(f"{basis.number}-as-built.zip"),
            "Cache-Control": "private, no-store",
            "Content-Security-Policy": SANDBOX,
        },
        background=BackgroundTask(objects.delete, package.temporary_key),
    )


def zipped(objects: ObjectStore, package: AsBuiltPackage) -> Iterator[bytes]:
    """Stream the package. A file that is missing from the store truncates the ZIP."""
    return stream_zip(
        ZipEntry(
            file.path,
            package.approved_at,
            objects.get(file.key, 0, file.size) if file.key else [file.text.encode()],
        )
        for file in package.files
    )


async def _basis(caller: Caller, case_id: str) -> AsBuiltBasis:
    """Fetch the basis; a utility's key that cannot read cases gets the reason instead of 404."""
    if caller.actor.has("document_reader") and not caller.actor.has("case_reader"):
        raise ScopeMissing(needs="cases:read")
    return await caller.call(GetAsBuiltBasis(case_id=case_id))
