"""Helpers that run the isolated inspection without the database."""

from __future__ import annotations

import tempfile

from services.documents.catalogue.kinds import allowed_format
from services.documents.contract.surveys import SurveyReport
from services.documents.inspection import isolation
from services.documents.inspection.isolation import inspect_isolated
from services.documents.inspection.subject import Rejected, Subject


def verdict(filename: str, content: bytes, format: str | None = None) -> str:
    """Return `accepted` or the rejection reason. Raises InspectionFailed without a verdict."""
    with tempfile.TemporaryFile() as file:
        file.write(content)
        file.flush()
        size, format = len(content), format or allowed_format(filename, "ANNET")
        try:
            inspect_isolated(Subject(file, format, size, None, size, ""))
        except Rejected as no:
            return no.reason
        return "accepted"


def end_servers() -> None:
    """Stop the idle fork servers that a test left running."""
    while not isolation.idle.empty():
        isolation.idle.get().close()


def inspect_survey(content: str | bytes, format: str) -> SurveyReport:
    """Inspect an upload to a utility in UTM zone 32, in the confined process. Raises Rejected."""
    data = content.encode() if isinstance(content, str) else content
    expected = {"coordinate_system": 25832}
    with tempfile.TemporaryFile() as file:
        file.write(data)
        file.flush()
        report = inspect_isolated(Subject(file, format, len(data), None, len(data), "", expected))
    assert report is not None
    return report
