"""Operations for what staff see beside a case: who has it open, and cases on its property."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.rows import shared_fields
from services.cases.contract.operations.context import ListCasesOnProperty, ReportPresence
from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.context import CasesOnProperty, Colleagues
from services.cases.search.store import presence, same_property
from services.cases.store import cases
from services.chassis.db.work import Work, autocommit


@autocommit
def list_cases_on_property(request: ListCasesOnProperty, work: Work) -> CasesOnProperty:
    """List other cases on the case's properties, open or ended. Raises CaseNotFound."""
    row = cases.get(work, request.case_id)
    plots = {each.plot for each in GuardedCase(work, row).type.properties(row.form)}
    found, total = same_property.list_on_plots(work, row.id, plots, request.limit)
    items = [CaseRow(**shared_fields(each)) for each in found]
    return CasesOnProperty(items=items, total=total)


def report_presence(request: ReportPresence, work: Work) -> Colleagues:
    """Record the caller's presence and return the colleagues present. Raises CaseNotFound."""
    cases.get(work, request.case_id)
    presence.report(work, request.case_id, present=request.present)
    return Colleagues(items=presence.list_others(work, request.case_id))
