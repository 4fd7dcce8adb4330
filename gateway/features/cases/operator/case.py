"""The operator portal's case page: the submission and the actions available to staff."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response

from gateway.features.cases.case_forms import REASON_ONLY_MOVES
from gateway.features.cases.case_page_data import (
    CasePageData,
    case_page_data,
    mark_case_seen,
    with_type_and_parts,
)
from gateway.features.cases.dialogue import mark_messages_read
from gateway.features.cases.main_action import ACCEPT, TAKE_NOTE, main_action
from gateway.features.cases.objections import with_shown_messages
from gateway.features.cases.operator.case_context import WRITERS, finished_case, proposed_letter
from gateway.features.cases.operator.letter_forms import letter_form_values
from gateway.features.cases.photo_distances import photo_distances
from gateway.features.cases.reference_data import reference_data
from gateway.features.cases.versions import versions_page
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, operator
from gateway.ui import delivery_labels
from gateway.ui.form_fields import condition_holds
from gateway.ui.forms import FAILURES, RefusedForm, problem_for, read_form, refused_form, submit
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.viewer import viewed_document
from services.cases.contract.operations.context import ReportPresence
from services.cases.contract.operations.pages import LoadStaffCasePage
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView
from services.cases.contract.types.enums import EffectStage, Texts
from services.chassis import clock
from services.chassis.i18n import last_day
from services.chassis.messages import Actor
from services.chassis.norway import add_weeks, push_to_working_day
from services.documents.contract.operations.archive import LoadCaseDocuments
from services.documents.contract.types import DocumentView
from services.identity.contract.operations.firms import GetContact
from services.notify.contract.operations.deliveries import ListFailedDeliveries, ResendDelivery

router = operator_pages()
Staff = Annotated[Caller, operator()]


@router.get("/saker/{case_id}")
async def show_case(request: Request, caller: Staff, case_id: str) -> Response:
    """Show a case and mark it as seen."""
    return await case_page(request, caller, case_id)


@router.get("/saker/{case_id}/del")
async def show_parts(
    request: Request,
    caller: Staff,
    case_id: str,
    items: Annotated[str, Query(max_length=2000)] = "",
    loaded: Annotated[str, Query(max_length=120)] = "",
) -> Response:
    """Render the case page's live-updated fragments.

    The action forms are replaced only if the case's status or main action has changed. `loaded` is
    the case's version when the page was loaded, as the user may not have noticed a live update.
    """
    values = _values(caller, await case_page_data(caller, case_id))
    values["loaded"] = loaded or values["loaded"]
    changed = values["signature"] != items
    if changed:
        content = await caller.call(LoadStaffCasePage(case_id=case_id))
        values |= await letter_form_values(request, content)
        values["proposed_letter"] = await proposed_letter(caller, values["case"])
    template = "operator/parts/case_changed.html"
    return fragment(request, caller, template, with_moves=changed, **values)


@router.post("/saker/{case_id}/tilstede")
async def report_presence(request: Request, caller: Staff, case_id: str) -> Response:
    """Renew or withdraw the user's presence, and render who else has the case open."""
    leaving = bool((await read_form(request)).text("leaving"))
    present = await caller.call(ReportPresence(case_id=case_id, present=not leaving))
    return fragment(request, caller, "operator/parts/presence.html", present=present)


@router.get("/saker/{case_id}/versjoner")
async def show_versions(request: Request, caller: Staff, case_id: str) -> Response:
    """Show the case's submissions and the changes between them."""
    return await versions_page(request, caller, case_id)


@router.post("/saker/{case_id}/meldinger/{delivery_id}/pa-nytt")
async def resend(request: Request, caller: Staff, case_id: str, delivery_id: str) -> Response:
    """Resend a failed message to the recipient's current address."""
    try:
        await submit(request, caller, ResendDelivery, delivery_id=delivery_id)
    except FAILURES as failure:
        return await case_page(request, caller, case_id, problem=problem_for(caller, failure))
    return redirect(f"/saker/{case_id}")


async def case_page(request: Request, caller: Caller, case_id: str, **more: Any) -> Response:
    """Render the case page, preserving the deficiency letter rows of a rejected form."""
    content, journal, undelivered, seen, choices = await asyncio.gather(
        caller.call(LoadStaffCasePage(case_id=case_id)),
        or_none(caller.call_with_retry(LoadCaseDocuments(case_id=case_id), "CaseUnknown")),
        or_none(caller.call(ListFailedDeliveries(case_id=case_id))),
        viewed_document(request, caller, case_id),
        reference_data(request, caller),
    )
    data, contact, letter, finished, _read = await asyncio.gather(
        with_type_and_parts(caller, content, journal.items if journal else None),
        or_none(caller.call(_contact_of(content.case))),
        proposed_letter(caller, content.case),
        finished_case(request, caller),
        mark_messages_read(caller, case_id, content.dialogue),
    )
    if refused := refused_form(request):
        _clear_doubtful_outcome(refused)
    values = {
        **_values(caller, data),
        **await letter_form_values(request, content),
        "case": with_shown_messages(data.case, data.dialogue, await read_form(request)),
        "seen": seen,
        "archive_number": journal.archive_number if journal else "",
        "contact": contact,
        "undelivered": undelivered.items if undelivered else [],
        "sent_words": delivery_labels,
        "choices": choices,
        "on_property": content.on_property,
        "present": content.present,
        "proposed_letter": letter,
        "finished": finished,
    }
    response = await page(request, caller, "operator/case.html", **values | more)
    return mark_case_seen(response, caller, data)


def _clear_doubtful_outcome(refused: RefusedForm) -> None:
    """Select no outcome if it was chosen for an older version of the case, or not chosen at all."""
    problem, typed = refused.problem, refused.typed
    is_missing = "outcome" not in typed and any(each.field == "outcome" for each in problem.errors)
    if problem.code == "Outdated" or is_missing:
        typed["outcome"] = ""
        untouched = str(typed.get("untouched", "")).split()
        typed["untouched"] = " ".join(each for each in untouched if each != "outcome")


def _contact_of(case: CaseView) -> GetContact:
    person_id = case.contact.person_id if case.contact else ""
    return GetContact(firm_id=case.firm.firm_id, person_id=person_id)


def _values(caller: Caller, data: CasePageData) -> dict[str, Any]:
    case = data.case
    main = main_action(case, caller.actor)
    replies = case.sequence if case.status == "supplemented" else 0
    corrections = sum(entry.action == "correct_registration" for entry in data.timeline)
    return {
        **data.values,
        "targets": targets_of(case, data.type, data.documents or []),
        "may_write": caller.actor.has(*WRITERS),
        "main": main,
        "photo_distances": photo_distances(case),
        "signature": f"{case.status}-{replies + corrections}-{main.name if main else ''}",
        "loaded": case.version_token,
        "next_step": next_step(case, caller.actor),
        "due_on": _due_on(data).isoformat(),
        "answer_by": last_day(case.due_at).isoformat() if case.due_at else "",
        "reasoned": list(REASON_ONLY_MOVES),
    }


def _due_on(data: CasePageData) -> date:
    """Return the default reply deadline: the prepared letter's, else the case type's."""
    if data.case.prepared and data.case.prepared.due_on:
        return data.case.prepared.due_on
    return push_to_working_day(add_weeks(clock.today(), data.type.answer_weeks))


_STEP_OF_DEADLINE = {
    "correction": "work.mend_staff",
    "redelivery": "work.look_again_staff",
    "work": "work.chased_staff",
}


def next_step(case: CaseView, actor: Actor) -> str:
    """Return the text key of the actor's next step, or of the status if they cannot act."""
    appeal = case.appeal
    if case.status == "appealed" and appeal and appeal.state == "sent_on":
        return "appeals.awaited"
    if appeal and appeal.prepared_at and not appeal.settled_at:
        return "appeals.to_send"
    is_affected = case.stage in get_args(EffectStage)
    if is_affected or (case.decision and case.decision.reversal and case.status != "appealed"):
        return f"effects.staff.{case.stage}" if is_affected else "reversal.to_settle"
    return _STEP_OF_DEADLINE.get(case.due_kind or "") or _handling_step(case, actor)


def _handling_step(case: CaseView, actor: Actor) -> str:
    main = main_action(case, actor)
    is_unanswered = case.status in ("received", "in_progress") and not case.proposal
    if is_unanswered and case.awaits_document:
        return "workbench.add_document"
    if is_unanswered and case.needs_decision:
        return "workbench.decide_dispensation"
    if case.status == "received" and main in (ACCEPT, TAKE_NOTE):
        return "workbench.accept_or_take"
    return f"next.yours.{main.name}" if main else f"next.operator.{case.status}"


@dataclass(frozen=True)
class Targets:
    """The fields and files to which a deficiency letter item can refer.

    `fields` holds (name, label) pairs per step. `files` holds (id, file name, journal number),
    because file names need not be unique.
    """

    fields: list[tuple[Texts, list[tuple[str, Texts]]]]
    files: list[tuple[str, str, int | None]]


def targets_of(
    case: CaseView, case_type: CaseTypeView, documents: Sequence[DocumentView]
) -> Targets:
    """Return the fields that the firm was shown, answered or not, and the incoming files.

    A hidden field is included only if the prepared letter already targets it.
    """
    prepared = {item.target for item in case.prepared.missing} if case.prepared else set()
    steps = [
        (
            step.title,
            [
                (field.name, field.label)
                for field in step.fields
                if condition_holds(field.shown_when, case.values) or field.name in prepared
            ],
        )
        for step in case_type.steps
    ]
    return Targets(
        fields=[(title, fields) for title, fields in steps if fields],
        files=[
            (each.document_id, each.filename, each.journal_number)
            for each in documents
            if each.direction == "incoming" and not each.record
        ],
    )
