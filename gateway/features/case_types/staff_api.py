"""Staff API routes for validating and publishing case type versions without a deployment."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.catalogue import ConfigureCatalogue
from services.cases.contract.operations.publishing import (
    CheckTypeVersion,
    GetTypeSource,
    ListTypeVersions,
    PublishTypeVersion,
)
from services.cases.contract.types.publishing import (
    TypeReport,
    TypeSource,
    TypeVersionRow,
    TypeVersions,
)
from services.chassis.messages import Nothing

router = resource("operator: catalogue", *WRITES)


@router.get("/operator/catalogue", summary="List all versions of all case types")
async def list_type_versions(
    caller: Annotated[Caller, access_to(ListTypeVersions)],
) -> TypeVersions:
    return await caller.call(ListTypeVersions())


@router.get("/operator/catalogue/{code}", summary="Get a case type version as YAML")
async def get_type_source(
    caller: Annotated[Caller, access_to(GetTypeSource)],
    code: PathId,
    version: Annotated[int | None, Query(ge=1)] = None,
) -> TypeSource:
    return await caller.call(GetTypeSource(code=code, version=version))


@router.post(
    "/operator/catalogue/check", summary="Validate a case type version without publishing it"
)
async def check_type_version(
    caller: Annotated[Caller, access_to(CheckTypeVersion)],
    request: Annotated[CheckTypeVersion, from_body(CheckTypeVersion)],
) -> TypeReport:
    return await caller.call(request)


@router.post("/operator/catalogue", status_code=201, summary="Publish a version of a case type")
async def publish_type_version(
    caller: Annotated[Caller, access_to(PublishTypeVersion)],
    request: Annotated[PublishTypeVersion, from_body(PublishTypeVersion)],
) -> TypeVersionRow:
    return await caller.call(request)


@router.put("/operator/old-forms", summary="Map the utility's old forms to case types")
async def configure_catalogue(
    caller: Annotated[Caller, access_to(ConfigureCatalogue)],
    request: Annotated[ConfigureCatalogue, from_body(ConfigureCatalogue)],
) -> Nothing:
    return await caller.call(request)
