"""The included definitions, as the yardstick for versions that do not say what approval means."""

from __future__ import annotations

from functools import cache

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.contract.types.enums import Effect


@cache
def included_types() -> dict[str, CaseType]:
    """Return the types that firms apply for, by code. Raises CatalogueInvalid."""
    return {source["code"]: CaseType(source) for source in read_types()}


def correction_of(version: CaseType) -> CaseType | None:
    """Return the included type of the same code, if only that one has `approval`."""
    included = (
        None if version.definition.approval else included_types().get(version.definition.code)
    )
    return included if included and included.definition.approval else None


def effect_of(version: CaseType) -> Effect | None:
    """Return what a case of this version does to the case that it names."""
    source = correction_of(version) or version
    field = source.fields.get(source.case_field) if version.case_field else None
    return field.effect if field else None
