"""Checks of land survey files against a case, and translated messages for their faults."""

from __future__ import annotations

import base64
from dataclasses import dataclass, field
from typing import Any

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from services.cases.contract.operations.reading import GetCase
from services.chassis.i18n import Language, show_number
from services.documents.contract.operations import CheckSurvey, StartUpload
from services.documents.contract.surveys import (
    SurveyCase,
    SurveyFault,
    SurveyPlace,
    SurveyView,
    is_survey,
)
from services.documents.contract.types import DocumentView

_FAMILIES = {"utm": 25800, "wgs84_utm": 32600, "ed50_utm": 23000, "ntm": 5100, "ngo": 27390}
"""Base EPSG code of each family of coordinate systems; add the zone or axis number to it."""
_DEGREES = (4326, 4258)
_MAX_PLACES = 20


@dataclass
class FaultOfLines:
    """A survey fault's message and the lines it applies to; no lines means the whole file."""

    sentence: str
    lines: list[int] = field(default_factory=list)
    more: int = 0
    """Number of further affected lines that are not listed."""


async def check_survey(
    caller: Caller, filename: str, content: bytes, case: SurveyCase | None
) -> SurveyView:
    """Check a survey file and return its faults with translated messages.

    Errors from the `CheckSurvey` call propagate.
    """
    request = CheckSurvey(
        filename=(filename or "fil")[-200:], content=base64.b64encode(content).decode(), case=case
    )
    return with_messages(await caller.call(request), caller.language)


async def survey_case(caller: Caller, case_id: str) -> SurveyCase:
    """Return the case's type and property coordinates, for a survey check.

    Raises RemoteRefusal (CaseNotFound).
    """
    case = await caller.call(GetCase(case_id=case_id))
    places = [SurveyPlace(lat=p.lat, lon=p.lon) for p in case.properties if p.lat and p.lon]
    return SurveyCase(type=case.type, places=places[:_MAX_PLACES])


async def with_survey_case(caller: Caller, upload: StartUpload) -> StartUpload:
    """Add the case data needed for the survey check to an upload, if the file is a survey."""
    if not is_survey(upload.filename):
        return upload
    case = await or_none(survey_case(caller, upload.case_id))
    return upload.model_copy(update={"survey_case": case})


def with_survey_messages(document: DocumentView, language: Language) -> DocumentView:
    """Return the document with translated messages on its survey faults, if any."""
    if document.survey is None:
        return document
    survey = with_messages(document.survey, language)
    return document.model_copy(update={"survey": survey})


def with_messages(survey: SurveyView, language: Language) -> SurveyView:
    """Return the survey with a translated message on each fault."""
    faults = [
        fault.model_copy(update={"message": fault_message(fault, language)})
        for fault in survey.faults
    ]
    return survey.model_copy(update={"faults": faults})


def fault_message(fault: SurveyFault, language: Language) -> str:
    """Return a fault's translated message, including the number of further lines affected."""
    message = _sentence(fault, language)
    if not fault.more:
        return message
    return f"{message} {texts().text('survey.more', language, count=fault.more)}"


def faults_by_sentence(survey: SurveyView, language: Language) -> list[FaultOfLines]:
    """Group a survey's errors by message, with their line numbers. Notices are omitted."""
    found: dict[str, FaultOfLines] = {}
    for fault in survey.faults:
        if fault.severity == "notice":
            continue
        sentence = _sentence(fault, language)
        of_lines = found.setdefault(sentence, FaultOfLines(sentence))
        of_lines.more += fault.more
        if fault.line:
            of_lines.lines.append(fault.line)
    return list(found.values())


def system_name(code: str, language: Language) -> str:
    """Return a coordinate system's name: `EPSG:25832` becomes `EUREF89 UTM sone 32`."""
    number = int(code.removeprefix("EPSG:"))
    for family, base in _FAMILIES.items():
        if 0 < number - base < 100:
            return texts().text(f"survey.system.{family}", language, zone=number - base)
    return texts().text("survey.system.degrees", language) if number in _DEGREES else code


def _sentence(fault: SurveyFault, language: Language) -> str:
    facts = {name: _shown(name, fact, language) for name, fact in fault.facts.items()}
    if fault.severity == "notice":  # `system_missing` is the only notice
        return texts().text("survey.assumed", language, **facts)
    return texts().text(f"survey.fault.{fault.code}", language, **facts)


def _shown(name: str, fact: Any, language: Language) -> str:
    if name in ("wanted", "found"):
        return system_name(str(fact), language)
    if name == "kind":
        return texts().text(f"survey.object.{fact}", language).lower()
    return show_number(fact, language) if isinstance(fact, int) else str(fact)
