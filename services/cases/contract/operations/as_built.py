"""The request for what a survey is compared with, and what an as-built package holds."""

from __future__ import annotations

from services.chassis.messages import Query, firm, staff
from services.chassis.messages.as_built import AsBuiltBasis


class GetAsBuiltBasis(Query[AsBuiltBasis]):
    """Return a case's permit and its delivered surveys and photos. Raises CaseNotFound."""

    access = firm(scope="documents:read") | staff(scope="documents:read")

    case_id: str
