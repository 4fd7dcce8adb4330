"""Staff API routes for validating and publishing case type versions without a deployment."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId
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
    TypeSource,
)

router = resource("operator: catalogue", *WRITES)

router.forward("GET", "/operator/catalogue", ListTypeVersions)
router.forward("POST", "/operator/catalogue/check", CheckTypeVersion)
router.forward("POST", "/operator/catalogue", PublishTypeVersion, 201)
router.forward("PUT", "/operator/old-forms", ConfigureCatalogue)


@router.get("/operator/catalogue/{code}", summary="Get a case type version as YAML")
async def get_type_source(
    caller: Annotated[Caller, access_to(GetTypeSource)],
    code: PathId,
    version: Annotated[int | None, Query(ge=1)] = None,
) -> TypeSource:
    return await caller.call(GetTypeSource(code=code, version=version))
