"""Compares cases on versions without `approval` with today's included types."""

from __future__ import annotations

from itertools import islice

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.approval import approval_of
from services.cases.catalogue.corrections import correction_of
from services.cases.catalogue.form_check import violated_rules
from services.cases.contract.operations.harmed_cases import ListHarmedCases
from services.cases.contract.types.harmed_cases import Harm, HarmedCase, HarmedCases
from services.cases.contract.types.parties import CaseLink
from services.cases.harmed_cases import store
from services.chassis.db.work import Work

MAX_CASES = 500


def list_harmed_cases(_request: ListHarmedCases, work: Work) -> HarmedCases:
    found = (
        HarmedCase(
            case=CaseLink(case_id=row.id, number=row.number),
            type_title=row.type_title,
            place=row.place,
            harm=harm,
        )
        for row, is_unbilled in store.list_suspects(work)
        if (harm := "billing_missed" if is_unbilled else _harm(GuardedCase(work, row)))
    )
    return HarmedCases(items=list(islice(found, MAX_CASES)))


def _harm(case: GuardedCase) -> Harm | None:
    row, included = case.row, correction_of(case.type)
    approval = included and approval_of(included, row.form, None)
    if row.status == "lapsed":
        return None if case.may_lapse else "lapsed_in_use"
    if not (included and approval):
        return None
    if approval.meaning == "statement":
        return "not_a_permit" if case.work_terms else None
    limits = [each for each in included.definition.rules if each.kind == "within"]
    is_too_long = approval.valid_until and any(violated_rules(limits, included.visible(row.form)))
    return "period_too_long" if is_too_long else None
