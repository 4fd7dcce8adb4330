"""The job list that phones store for use without a connection."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.rows import shared_fields
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import condition_holds
from services.cases.contract.operations.jobs import ListJobs
from services.cases.contract.readers import FIRM_CORRESPONDENTS, FIRM_WRITERS
from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.jobs import Job, Jobs, PhotoTarget
from services.cases.domain.withheld import shown_to
from services.cases.model import Case
from services.cases.search.store import jobs
from services.chassis.db.work import Work

PHOTO_KINDS = ("FOTO", "ANNET")
"""The kinds of attachment field that take a photo, in order of preference."""


def list_jobs(request: ListJobs, work: Work) -> Jobs:
    rows = [*jobs.list_approved(work, request.approved), *jobs.list_open(work, request.limit)]
    return Jobs(
        items=[
            shown_to(work.actor, row.withheld, _job(GuardedCase(work, row)))
            for row in dict.fromkeys(rows)
        ]
    )


def _job(case: GuardedCase) -> Job:
    return Job(case=CaseRow(**shared_fields(case.row)), photos=_photo_targets(case))


def _photo_targets(case: GuardedCase) -> list[PhotoTarget]:
    """Return a draft's photo field, the checklist's site photos, or else a message."""
    if case.row.status == "draft":
        return _draft_targets(case.type, case.row) if case.actor.has(*FIRM_WRITERS) else []
    if not case.actor.has(*FIRM_CORRESPONDENTS):
        return []
    on_site = [
        PhotoTarget(into="checklist", name=each.item, label=each.label, kind=each.kind)
        for each in case.after_approval.checklist().items
        if each.on_site and each.status != "approved"
    ]
    return on_site or [PhotoTarget(into="message")]


def _draft_targets(case_type: CaseType, draft: Case) -> list[PhotoTarget]:
    shown = case_type.visible(draft.form)
    fields = [each for each in case_type.fields.values() if condition_holds(each.shown_when, shown)]
    return [
        PhotoTarget(into="draft", name=field.name, label=field.label, kind=kind)
        for kind in PHOTO_KINDS
        for field in fields
        if field.kind == kind
    ][:1]
