"""The request for what a survey is compared with, and what an as-built package holds."""

from __future__ import annotations

from services.cases.contract.types.as_built import AsBuiltBasis
from services.chassis.messages import Query


class GetAsBuiltBasis(Query[AsBuiltBasis]):
    """Return a case's permit and its delivered surveys and photos. Raises CaseNotFound."""

    case_id: str
