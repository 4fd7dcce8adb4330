"""The request for everything that the cases service holds on one property."""

from __future__ import annotations

from pydantic import Field

from services.cases.contract.readers import CASE_READERS, FIRM_READERS
from services.cases.contract.types.properties import PropertyHistory
from services.chassis.messages import Query, firm, staff
from services.chassis.norway import Kommunenr


class GetPropertyHistory(Query[PropertyHistory]):
    """Get the cases on a gnr/bnr that the caller may see, and what they report.

    Leases and sections count as part of the property. A property on which the caller may see no
    case has an empty history, whether or not it has other cases.
    """

    access = firm(*FIRM_READERS, scope="cases:read") | staff(*CASE_READERS)

    kommunenr: Kommunenr
    gnr: int = Field(ge=1, le=99_999)
    bnr: int = Field(ge=1, le=99_999)
