"""The lists on the start page of editors, archivists, registrars and administrators."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Literal

from gateway.features.administration.housekeeping import HOUSEKEEPING
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.audit_labels import tag_label
from gateway.ui.delivery_labels import sent_message
from gateway.ui.document_names import name_of
from services.cases.contract.operations.case_rules import ListCaseRules
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.enums import Texts
from services.chassis import clock
from services.chassis.i18n import show_date
from services.documents.contract.journals import JournalView
from services.documents.contract.operations import ListJournal
from services.documents.contract.operations.access_requests import ListAccessRequests
from services.documents.contract.operations.archive import ListHandovers
from services.identity.contract.operations.firms import ListFirms
from services.identity.contract.operations.qualifications import ListQualifications
from services.notify.contract.operations.deliveries import ListDeliveries
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.issues import ListIssues
from services.notify.contract.operations.manual import ListManualQuestions
from services.notify.contract.operations.news import ListNews
from services.notify.contract.operations.seminar_remarks import ListRemarks
from services.notify.contract.operations.seminars import ListSeminars

PAGE = 50
"""How many items of a list are fetched, and so the highest exact count."""
RECENT_SEMINARS = 5


@dataclass(frozen=True)
class Item:
    """One row of a work list."""

    href: str
    title: str | Texts
    detail: str = ""
    at: datetime | None = None


@dataclass(frozen=True)
class WorkList:
    """A kind of work, the role that does it, and the page that lists all of it."""

    title: str
    """A translation key."""
    role: str
    href: str
    load: Callable[[Caller], Awaitable[list[Item]]]


async def _unpublished_news(caller: Caller) -> list[Item]:
    found = await caller.call(ListNews(utility=caller.utility, drafts=True, limit=100))
    return [
        Item(f"/nyheter/{each.slug}", each.title, at=each.published_at or each.updated_at)
        for each in found.items
        if each.published_at is None or each.published_at > clock.now()
    ]


async def _seminars(which: Literal["coming", "drafts"], caller: Caller) -> list[Item]:
    found = await caller.call(ListSeminars(utility=caller.utility, which=which, limit=PAGE))
    return [
        Item(f"/fagdager/{each.slug}", each.title, at=each.slots[0].starts_at)
        for each in found.items
    ]


async def _open_remarks(caller: Caller) -> list[Item]:
    """List the unanswered questions and feedback of the next and the latest seminars."""
    coming, held = await asyncio.gather(
        caller.call(ListSeminars(utility=caller.utility, limit=RECENT_SEMINARS)),
        caller.call(ListSeminars(utility=caller.utility, which="held", limit=RECENT_SEMINARS)),
    )
    slugs = [each.slug for each in (*coming.items, *held.items)]
    remarks = await asyncio.gather(*(caller.call(ListRemarks(slug=slug)) for slug in slugs))
    return [
        Item(f"/fagdager/{slug}/innspill/{each.remark_id}", each.text, each.firm)
        for slug, found in zip(slugs, remarks, strict=True)
        for each in found.items
        if each.text and not each.settled_by
    ]


async def _failed_searches(caller: Caller) -> list[Item]:
    found = await caller.call(ListManualQuestions())
    return [Item("/hjelpesider#sporsmal", each.words, at=each.asked_at) for each in found.items]


async def _journal(view: JournalView, caller: Caller) -> list[Item]:
    found = await caller.call(ListJournal(view=view, limit=PAGE))
    return [
        Item(
            f"/saker/{each.document.case_id}/dokumenter/{each.document.document_id}",
            name_of(each.document, caller.language),
            each.case_number,
        )
        for each in found.items
    ]


async def _access_requests(caller: Caller) -> list[Item]:
    found = await caller.call(ListAccessRequests(limit=PAGE))
    say = texts().bound(caller.language)
    return [
        Item(
            f"/innsyn/{each.request_id}",
            say("access.heading", reference=each.reference),
            f"{say('access.due_on')}: {show_date(each.due_on, caller.language)}",
        )
        for each in found.items
    ]


async def _unfiled_entries(caller: Caller) -> list[Item]:
    found = await caller.call(ListHandovers(limit=PAGE))
    return [Item("/arkiv", each.title, each.case_number, each.queued_at) for each in found.items]


async def _waiting_firms(caller: Caller) -> list[Item]:
    found = await caller.call(ListFirms(status="waiting", limit=PAGE))
    return [
        Item(f"/foretak/{each.firm_id}", each.name, at=each.waiting_since) for each in found.items
    ]


async def _firms_with_warnings(caller: Caller) -> list[Item]:
    found = await caller.call(ListFirms(status="approved", warned=True, limit=PAGE))
    return [Item(f"/foretak/{each.firm_id}", each.name, each.municipality) for each in found.items]


async def _qualifications(caller: Caller) -> list[Item]:
    found = await caller.call(ListQualifications())
    return [Item("/kompetanse", each.title, each.firm_name, each.stated_at) for each in found.items]


async def _open_incidents(caller: Caller) -> list[Item]:
    found = await caller.call(ListIncidents(open_only=True))
    return [
        Item(f"/hendelser/{each.reference}", each.place, at=each.reported_at)
        for each in found.items
    ]


async def _new_problem_reports(caller: Caller) -> list[Item]:
    found = await caller.call(ListIssues(limit=100))
    return [
        Item(f"/feilmeldinger/{each.reference}", each.text, at=each.reported_at)
        for each in found.items
        if each.state == "new"
    ]


async def _failed_deliveries(caller: Caller) -> list[Item]:
    found = await caller.call(ListDeliveries(failed=True, limit=PAGE))
    return [
        Item(
            "/drift?vis=feilet#meldinger",
            sent_message(each.message, caller.language),
            each.recipient_hint,
            each.created_at,
        )
        for each in found.items
    ]


async def _parked_events(caller: Caller) -> list[Item]:
    replies = await asyncio.gather(
        *(caller.call(module.ListParked()) for module in HOUSEKEEPING.values())
    )
    return [
        Item("/drift#parkert", tag_label(each.type, caller.language), at=each.parked_at)
        for found in replies
        for each in found.items
    ]


async def _unassigned_cases(caller: Caller) -> list[Item]:
    wanted = ListCases(assignee="none", waiting_on="utility", sort="due", limit=PAGE)
    return [
        Item(f"/saker/{each.case_id}", each.type_title, f"{each.number} · {each.place}")
        for each in (await caller.call(wanted)).items
    ]


async def _faulty_rules(caller: Caller) -> list[Item]:
    return [
        Item(f"/regler/{each.rule_id}", each.terms.name)
        for each in (await caller.call(ListCaseRules())).items
        if each.faults and each.terms.enabled
    ]


WORK_LISTS = (
    WorkList("today.incidents", "administrator", "/hendelser", _open_incidents),
    WorkList("case_rules.to_fix", "administrator", "/regler", _faulty_rules),
    WorkList("today.firms", "firm_registrar", "/foretak", _waiting_firms),
    WorkList("today.qualifications", "firm_registrar", "/kompetanse", _qualifications),
    WorkList("today.warned_firms", "firm_registrar", "/foretak?warned=1", _firms_with_warnings),
    WorkList("access.title", "archivist", "/innsyn", _access_requests),
    WorkList(
        "today.follow_up", "archivist", "/journal?vis=oppfolging", partial(_journal, "follow_up")
    ),
    WorkList("archive.to_resolve", "archivist", "/arkiv", _unfiled_entries),
    WorkList("today.shielding", "archivist", "/journal?vis=skjerming", partial(_journal, "ending")),
    WorkList("today.journal", "archivist", "/journal", partial(_journal, "today")),
    WorkList("today.remarks", "editor", "/fagdager", _open_remarks),
    WorkList("today.news", "editor", "/nyheter", _unpublished_news),
    WorkList("today.seminar_drafts", "editor", "/fagdager", partial(_seminars, "drafts")),
    WorkList("today.seminars", "editor", "/fagdager", partial(_seminars, "coming")),
    WorkList("today.searches", "editor", "/hjelpesider", _failed_searches),
    WorkList("today.problem_reports", "administrator", "/feilmeldinger", _new_problem_reports),
    WorkList("running.parked", "administrator", "/drift", _parked_events),
    WorkList("today.deliveries", "administrator", "/drift?vis=feilet", _failed_deliveries),
    WorkList("today.unassigned", "administrator", "/?vis=ufordelte", _unassigned_cases),
)
