"""The public catalogue of case types."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated

from fastapi import Query
from pydantic import Field

from gateway.platform.api.bodies import PathId, UtilityQuery
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from services.cases.contract.operations.catalogue import FindOldForm, GetCaseType, ListCaseTypes
from services.cases.contract.types.catalogue import CaseTypeSummary, CaseTypeView, OldForm
from services.cases.contract.types.enums import CaseClass
from services.chassis.messages import Message

router = resource("catalogue")


class ListedType(CaseTypeSummary):
    """A case type in the catalogue list, with `class_` serialised as `class`."""

    class_: CaseClass = Field(serialization_alias="class")


class ShownType(CaseTypeView):
    """A case type with its form, with `class_` serialised as `class`."""

    class_: CaseClass = Field(serialization_alias="class")


class ListedTypes(Message):
    """Case types in catalogue order, or by relevance when searching."""

    items: list[ListedType]
    opens_at: datetime | None


@router.get("/catalogue", summary="List or search the case types that can be submitted")
async def list_case_types(
    caller: Public,
    utility: UtilityQuery = None,
    q: Annotated[
        str, Query(max_length=100, description="Text to find in titles, former names and keywords")
    ] = "",
) -> ListedTypes:
    catalogue = await caller.call(ListCaseTypes(utility=utility or caller.utility, q=q))
    return ListedTypes(
        items=[ListedType(**dict(item)) for item in catalogue.items],
        opens_at=catalogue.opens_at,
    )


@router.get("/old-forms/{address}", summary="Find the case type that replaced an old form")
async def find_old_form(caller: Public, address: PathId, utility: UtilityQuery = None) -> OldForm:
    return await caller.call(FindOldForm(utility=utility or caller.utility, address=address))


@router.get("/catalogue/{code}", summary="Get a case type with its form and JSON Schema")
async def get_case_type(
    caller: Public,
    code: PathId,
    utility: UtilityQuery = None,
    version: Annotated[int | None, Query(ge=1)] = None,
) -> ShownType:
    request = GetCaseType(utility=utility or caller.utility, code=code, version=version)
    return ShownType(**dict(await caller.call(request)))
