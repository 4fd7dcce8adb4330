"""The comparison of a case's survey with its permit, with translated findings."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from services.cases.contract.operations.as_built import GetAsBuiltBasis
from services.cases.contract.types.as_built import SURVEY_KIND, package_path
from services.cases.contract.types.case import CaseView
from services.chassis.i18n import Language, show_number
from services.chassis.messages.as_built import AsBuiltBasis
from services.documents.contract.as_built import ComparisonFinding, SurveyComparison
from services.documents.contract.operations.as_built import CompareSurvey

PAGE_WAIT_SECONDS = 3
"""How long a case page waits. The result is cached, so a large survey shows on the next visit."""
SERVICES = ("water", "foul", "storm", "combined")
MATERIALS = (
    *("pe", "pvc", "pp", "copper", "ductile_iron", "concrete", "other"),
    *("grey_iron", "steel", "grp", "pex"),
)


@dataclass(frozen=True)
class AsBuilt:
    """What a case page shows beside the survey item `item`."""

    item: str
    comparison: SurveyComparison | None
    """None if a service was unavailable or too slow."""
    package_url: str | None

    @property
    def differing(self) -> list[str]:
        """The aspects with a difference."""
        aspects = self.comparison.aspects if self.comparison else []
        return [each.aspect for each in aspects if each.outcome == "difference"]


async def as_built_of(caller: Caller, case: CaseView) -> AsBuilt | None:
    """Return the comparison for a case page, or None if no survey is delivered. Never fails."""
    items = [
        each for each in case.checklist.items if each.kind == SURVEY_KIND and each.document_ids
    ]
    if not items:
        return None
    basis = await or_none(caller.call(GetAsBuiltBasis(case_id=case.case_id)), PAGE_WAIT_SECONDS)
    if basis is None:
        return AsBuilt(items[-1].item, None, None)
    comparison = await or_none(compare_survey(caller, basis), PAGE_WAIT_SECONDS)
    package_url = package_path(case.case_id) if basis.has_package else None
    return AsBuilt(items[-1].item, comparison, package_url)


async def compare_survey(caller: Caller, basis: AsBuiltBasis) -> SurveyComparison:
    """Compare the survey with the permit, and add a message to each finding."""
    comparison = await caller.call(CompareSurvey(basis=basis))
    aspects = []
    for each in comparison.aspects:
        findings = [
            finding.model_copy(
                update={"message": message_of(each.aspect, finding, caller.language)}
            )
            for finding in each.findings
        ]
        aspects.append(each.model_copy(update={"findings": findings}))
    return comparison.model_copy(update={"aspects": aspects})


def message_of(aspect: str, finding: ComparisonFinding, language: Language) -> str:
    """Return a finding as sentences: the service, the values or the distance, and the reason."""
    text, sentences = texts().bound(language), []
    if service := finding.service:
        sentences.append(
            (text(f"as_built.service.{service}") if service in SERVICES else service) + ":"
        )
    if finding.permitted:
        sentences.append(text("as_built.permitted", values=_values(finding.permitted, language)))
    if finding.surveyed:
        sentences.append(text("as_built.surveyed", values=_values(finding.surveyed, language)))
    if finding.reason:
        sentences.append(text(f"as_built.reason.{finding.reason}"))
    if finding.revised_by:
        sentences.append(text("as_built.revised_by", number=finding.revised_by))
    if finding.distance_m is not None:
        key = "as_built.route_distance" if aspect == "route" else "as_built.connection_distance"
        metres = show_number(finding.distance_m, language, decimals=1)
        sentences.append(
            text(key, metres=metres, tolerance=show_number(finding.tolerance_m or 0, language))
        )
    return " ".join(sentences)


def _values(values: Sequence[int | str], language: Language) -> str:
    return ", ".join(_value(each, language) for each in values)


def _value(value: int | str, language: Language) -> str:
    if isinstance(value, int):
        return f"{value} mm"
    return texts().text(f"as_built.material.{value}", language) if value in MATERIALS else value
