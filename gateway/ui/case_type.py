"""Cached lookup of a case's type. Published versions are immutable, so entries never expire."""

from __future__ import annotations

from collections import OrderedDict

from gateway.platform.session import Caller
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView, FieldView

_MAX_CACHED = 200
_cache: OrderedDict[tuple[str, str, int], CaseTypeView] = OrderedDict()


async def type_of(caller: Caller, case: CaseView) -> CaseTypeView:
    """Return the case's type, in the version that the case was created with."""
    name = (case.utility, case.type, case.type_version)
    known = _cache.get(name)
    if known is None:
        known = await caller.call(
            GetCaseType(utility=case.utility, code=case.type, version=case.type_version)
        )
        _cache[name] = known
        if len(_cache) > _MAX_CACHED:
            _cache.popitem(last=False)
    return known


def fields_of(case_type: CaseTypeView) -> dict[str, FieldView]:
    """Return all fields of a case type, by name."""
    return {field.name: field for step in case_type.steps for field in step.fields}
