"""Operations that validate a survey file before submission and show a survey on a map."""

from __future__ import annotations

import base64

from services.chassis.db.work import Work
from services.chassis.messages import Busy, FieldError, InvalidRequest
from services.documents.catalogue import kinds
from services.documents.contract.errors import (
    FileEmpty,
    FileTooLarge,
    FileTypeNotAllowed,
    NotAccepted,
    NotASurvey,
)
from services.documents.contract.operations import CheckSurvey, GetSurveyMap
from services.documents.contract.surveys import (
    MOST_SURVEY_BYTES,
    SURVEY_ENDINGS,
    SurveyMap,
    SurveyShape,
    SurveyView,
    is_survey,
)
from services.documents.inspection.concurrency import parsing_slot
from services.documents.inspection.expectations import expected_of
from services.documents.inspection.isolation import InspectionFailed, inspect_isolated
from services.documents.inspection.subject import Rejected, Subject
from services.documents.journal.locked_document import record_read
from services.documents.previews.rules import survey_map
from services.documents.store import documents, letters
from services.documents.store.files import staging_file


def check_survey(request: CheckSurvey, work: Work) -> SurveyView:
    """Validate a survey file and return its report without storing anything.

    Raises FileTypeNotAllowed, FileEmpty, FileTooLarge, InvalidRequest for invalid base64, and Busy
    if no parsing slot is free.
    """
    if not is_survey(request.filename):
        raise FileTypeNotAllowed(allowed=sorted(ending[1:] for ending in SURVEY_ENDINGS))
    content = _decode(request.content)
    system = letters.coordinate_system_of(work.session, work.actor.utility)
    with parsing_slot(), staging_file() as file:
        file.write(content)
        file.flush()
        subject = Subject(
            file=file,
            format=kinds.format_of(request.filename),
            announced_size=len(content),
            promised_sha256=None,
            size=len(content),
            sha256="",
            expected=expected_of(request.filename, request.case, system),
        )
        return _read(subject)


def get_survey_map(request: GetSurveyMap, work: Work) -> SurveyMap:
    """Return a survey's objects as GeoJSON and record the read in the audit log.

    Raises DocumentNotFound, NotAccepted, NotASurvey.
    """
    row = documents.find(work.session, work.actor, request.document_id)
    if row.state != "accepted":
        raise NotAccepted(state=row.state)
    if row.survey is None:
        raise NotASurvey
    record_read(work, row)
    shapes = [SurveyShape(**shape) for shape in row.survey_shapes or []]
    return survey_map(row.survey.get("checked_in") or row.survey["coordinate_system"], shapes)


def _decode(content: str) -> bytes:
    try:
        decoded = base64.b64decode(content, validate=True)
    except ValueError:
        raise InvalidRequest(errors=[FieldError(field="content", code="base64")]) from None
    if not decoded:
        raise FileEmpty
    if len(decoded) > MOST_SURVEY_BYTES:
        raise FileTooLarge(limit=MOST_SURVEY_BYTES)
    return decoded


def _read(subject: Subject) -> SurveyView:
    """Parse a survey. Content that does not match the extension is reported as a fault."""
    try:
        report = inspect_isolated(subject)
    except Rejected as rejection:
        return SurveyView.unread(
            "too_complex" if rejection.reason == "too_complex" else "wrong_format"
        )
    except InspectionFailed:
        raise Busy(retry_after=3) from None
    return report.survey if report else SurveyView.unread("not_read")
