"""The requirements for a survey, from the utility's coordinate system and the survey's case."""

from __future__ import annotations

from typing import Any

from services.chassis.norway.utm import projection
from services.documents.catalogue.survey_rules import rule_for
from services.documents.contract.surveys import SurveyCase, is_survey


def expected_of(filename: str, case: SurveyCase | None, system: int) -> dict[str, Any] | None:
    """Return the fields of `surveys.checks.Expected`, or None if the file is not a survey.

    Without a case, neither the location nor the object kinds are checked.
    """
    if not is_survey(filename):
        return None
    rule, plane = rule_for(case.type if case else ""), projection(system)
    places = case.places if case and plane else []
    return {
        "coordinate_system": system,
        "places": [plane.to_plane(each.lat, each.lon) for each in places if plane],
        "metres": rule.metres,
        "objects": rule.objects if case else [],
    }
