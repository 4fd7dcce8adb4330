"""The event that asks the documents service to compare a survey with its permit."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event
from services.chassis.messages.as_built import Permit


class SurveyComparisonRequested(Event):
    """A case's survey files or permit changed. Repeated until `SurveyCompared` answers it."""

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    audited: ClassVar[bool] = False

    case_id: str
    fingerprint: str
    """A hash of the permit and the document ids."""
    permit: Permit
    document_ids: list[str]
