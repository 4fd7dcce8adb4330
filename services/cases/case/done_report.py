"""Recognition of a notice that reports its work as already done (`work.reported_done`)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import Values, condition_holds
from services.cases.contract.types.completion import DoneReport, WorkTerms
from services.cases.domain.deadlines import local_day
from services.cases.store import documents, submissions


@dataclass(frozen=True)
class DoneWork:
    """The day on which the work was done, and the form's files by documentation item."""

    completed_on: date
    files: dict[str, list[str]]


def find(case: GuardedCase) -> DoneWork | None:
    """Return the work that a submitted notice reports as done with full documentation, or None.

    The terms come from the case's own type version. A notice on paper has a scan instead of files.
    """
    terms = case.type.definition.work
    if terms is None or not terms.reported_done or case.row.lifecycle != "notice":
        return None
    shown = case.type.visible(case.row.form)
    for report in terms.reported_done:
        needed = [report.date, *report.answered] if case.row.is_registered else report.fields
        if condition_holds(report.when, shown) and all(name in shown for name in needed):
            done = DoneWork(date.fromisoformat(shown[report.date]), _files(case, report, shown))
            is_documented = case.row.is_registered or _is_documented(done, terms, shown)
            if is_documented and had_come(case, done.completed_on):
                return done
    return None


def _files(case: GuardedCase, report: DoneReport, shown: Values) -> dict[str, list[str]]:
    """Return each item's files, except those that inspection has rejected."""
    ids = [each for field in report.documentation.values() for each in shown.get(field, ())]
    known = documents.find(case.work.session, case.row.id, ids)
    usable = {document_id for document_id, file in known.items() if file.state != "rejected"}
    return {
        item: [each for each in shown.get(field, ()) if each in usable]
        for item, field in report.documentation.items()
    }


def _is_documented(done: DoneWork, terms: WorkTerms, shown: Values) -> bool:
    return all(
        done.files.get(part.code)
        for part in terms.documentation
        if part.required and condition_holds(part.shown_when, shown)
    )


def had_come(case: GuardedCase, day: date) -> bool:
    """Return whether the day had come when the form was last sent; a later day is a plan."""
    row = case.row
    if row.submitted_at and day <= local_day(row.submitted_at):
        return True
    versions = submissions.list_versions(case.work.session, row.id)
    return any(day <= local_day(each.at) for each in versions)
