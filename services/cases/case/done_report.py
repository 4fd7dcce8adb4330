"""Recognition of a notice that reports its work as already done (`work.reported_done`)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import Values, condition_holds
from services.cases.contract.types.completion import DoneReport, WorkTerms
from services.cases.store import documents


@dataclass(frozen=True)
class DoneWork:
    """The day on which the work was done, and the form's files by documentation item."""

    completed_on: date
    files: dict[str, list[str]]


def find(case: GuardedCase) -> DoneWork | None:
    """Return the work that a submitted notice reports as done with full documentation, or None.

    The terms come from the case's own type version. A notice on paper has a scan instead of files.
    """
    own = case.type.definition.work
    terms = case.work_terms if own and own.reported_done else None
    if terms is None or case.row.lifecycle != "notice":
        return None
    shown = case.type.visible(case.row.form)
    for report in terms.reported_done:
        needed = [report.date, *report.answered] if case.row.is_registered else report.fields
        if condition_holds(report.when, shown) and all(name in shown for name in needed):
            done = DoneWork(date.fromisoformat(shown[report.date]), _files(case, report, shown))
            is_documented = case.row.is_registered or _is_documented(done, terms)
            if is_documented and case.had_come(done.completed_on):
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


def _is_documented(done: DoneWork, terms: WorkTerms) -> bool:
    return all(done.files.get(part.code) for part in terms.documentation if part.required)
