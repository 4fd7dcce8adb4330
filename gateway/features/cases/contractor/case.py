"""The contractor portal's case page: status, next steps and history."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.features.addresses.form_rows import pick_value
from gateway.features.cases.case_page_data import CasePageData, case_page_data, mark_case_seen
from gateway.features.cases.contractor import case_highlights, sending
from gateway.features.cases.contractor.status_box import status_box
from gateway.features.cases.corrections import Corrections
from gateway.features.cases.dialogue import mark_messages_read
from gateway.features.cases.progress import ENDED
from gateway.features.cases.versions import versions_page
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, Contractor
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.viewer import viewed_document
from services.cases.contract.operations.drafts import CheckCase
from services.cases.contract.types.case import CaseView

router = contractor_pages()


@router.get("/saker/{case_id}")
async def show_case(request: Request, caller: Contractor, case_id: str) -> Response:
    """Show a submitted case, or resume a draft where it was left."""
    data = await case_page_data(caller, case_id)
    if data.case.status == "draft":
        return await _resume(caller, data)
    return mark_case_seen(await _page(request, caller, data), caller, data)


@router.get("/saker/{case_id}/del")
async def show_parts(
    request: Request,
    caller: Contractor,
    case_id: str,
    items: Annotated[str, Query(max_length=2000)] = "",
) -> Response:
    """Render the case page's live-updated fragments, without replacing an answer being typed."""
    values = _values(caller, await case_page_data(caller, case_id))
    changed = values["signature"] != items
    template = "contractor/parts/case_changed.html"
    return fragment(request, caller, template, with_items=changed, **values)


@router.get("/saker/{case_id}/versjoner")
async def show_versions(request: Request, caller: Contractor, case_id: str) -> Response:
    """Show the case's submissions with their field and file changes."""
    return await versions_page(request, caller, case_id)


async def case_page(request: Request, caller: Caller, case_id: str, **more: Any) -> Response:
    """Render the case page with current data, for example after a form was rejected."""
    return await _page(request, caller, await case_page_data(caller, case_id), **more)


async def _page(request: Request, caller: Caller, data: CasePageData, **more: Any) -> Response:
    case_id = data.case.case_id
    seen, _ = await asyncio.gather(
        viewed_document(request, caller, case_id),
        mark_messages_read(caller, case_id, data.dialogue),
    )
    values = {**_values(caller, data), "with_items": True, "seen": seen, **more}
    return await page(request, caller, "contractor/case.html", **values)


def signature_of(case: CaseView) -> str:
    """Return a string that changes exactly when the case's deficiency items change."""
    return "-".join(
        f"{letter.number}{item.number}{item.state}"
        for letter in case.deficiencies
        for item in letter.items
    )


def _values(caller: Caller, data: CasePageData) -> dict[str, Any]:
    writes = caller.actor.has("firm_admin", "applicant", "field_worker")
    case, values = data.case, data.values
    documents, corrections = values["documents"] or [], Corrections(case, data.type)
    return {
        **values,
        "letters": case_highlights.current_letters(case, documents),
        "folded_documents": case_highlights.folded_documents(case, documents),
        "photos": case_highlights.photos_of(documents),
        "names": {
            **case_highlights.document_names(case, documents, caller.language, data.type.quick),
            **case_highlights.order_names(data.timeline, documents, caller.language),
        },
        "sending": sending.choices(case, data.type, documents, caller.language),
        "corrections": corrections.show(),
        "other_fields": corrections.choices,
        "status_box": status_box(case, values),
        "takes_reference": bool(data.type.name_of("own_reference")) and case.status not in ENDED,
        "lookup": None,
        "pick_value": pick_value,
        "may_write": writes and data.case.standing in ("applicant", "contribute"),
        "signature": signature_of(data.case),
    }


async def _resume(caller: Caller, data: CasePageData) -> Response:
    """Redirect to the draft's one-page form, its first incomplete step, or the summary."""
    case_id = data.case.case_id
    if data.case.channel == "one_page":
        return redirect(f"/saker/{case_id}/rask")
    check = await or_none(caller.call(CheckCase(case_id=case_id)))
    complete = check.steps_complete if check else []
    for step in data.type.steps:
        if step.key not in complete:
            return redirect(f"/saker/{case_id}/skjema/{step.key}")
    return redirect(f"/saker/{case_id}/oppsummering")
