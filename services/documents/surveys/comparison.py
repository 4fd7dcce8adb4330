"""Compare surveys with a permit: dimension, material, route and connection point."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any

from services.documents.surveys.compare_pipes import compare_pipes
from services.documents.surveys.compare_places import (
    Finding,
    Surveyed,
    compare_connection,
    compare_route,
    not_comparable,
)
from services.documents.surveys.placed import PlacedSurvey

_ASPECTS = {
    "dimension": partial(compare_pipes, "dimension"),
    "material": partial(compare_pipes, "material"),
    "route": partial(compare_route),
    "connection": partial(compare_connection),
}


def compare(permit: Mapping[str, Any], surveys: Mapping[str, PlacedSurvey]) -> dict[str, Any]:
    """Compare the files, by document id, as one survey. The result is a `SurveyComparison`."""
    objects = [
        Surveyed(document_id, survey.system, each)
        for document_id, survey in surveys.items()
        for each in survey.objects
        if each.paths and survey.system
    ]
    aspects = []
    for aspect in _ASPECTS:
        findings = _findings(aspect, permit, objects)
        outcome = _worst(each["outcome"] for each in findings)
        aspects.append({"aspect": aspect, "outcome": outcome, "findings": findings})
    unread = ["not_comparable" for survey in surveys.values() if survey.problem]
    return {
        "outcome": _worst([*(str(each["outcome"]) for each in aspects), *unread]),
        "aspects": aspects,
        "files": [{"document_id": name, "problem": each.problem} for name, each in surveys.items()],
    }


def _findings(aspect: str, permit: Mapping[str, Any], objects: list[Surveyed]) -> list[Finding]:
    if not objects:
        return [not_comparable("no_survey")]
    if number := permit["revised"].get(aspect):
        return [not_comparable("revised", revised_by=number)]
    return _ASPECTS[aspect](permit, objects)


def _worst(outcomes: Iterable[str]) -> str:
    return max(outcomes, key=("match", "not_comparable", "difference").index)
