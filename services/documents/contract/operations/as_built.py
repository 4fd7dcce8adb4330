"""Requests that compare a survey with its permit and export approved as-built data."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Query, firm, staff
from services.chassis.messages.as_built import AsBuiltBasis
from services.documents.contract.as_built import AsBuiltPackage, SurveyComparison


class CompareSurvey(Query[SurveyComparison]):
    """Compare the survey files that the caller may read with the permit. Raises Busy."""

    access = firm(scope="documents:read") | staff(scope="documents:read")
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    basis: AsBuiltBasis
    """The answer to `GetAsBuiltBasis`. Set by the gateway."""


class OpenAsBuiltPackage(Query[AsBuiltPackage]):
    """Prepare the package of a case's approved surveys and photos that the caller may read.

    Each read is recorded in the audit log. Raises NoAsBuiltData, NotAccepted, Busy.
    """

    access = firm(scope="documents:read") | staff(scope="documents:read")
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    basis: AsBuiltBasis
    """The answer to `GetAsBuiltBasis`. Set by the gateway."""
    projected: bool = False
    """Whether the GeoJSON files use the utility's coordinate system instead of degrees."""
