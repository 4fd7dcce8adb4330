"""Operator portal pages that register what an applicant has sent outside the portal."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.addresses.form_rows import pick_value
from gateway.features.cases.case_page_data import case_page_data
from gateway.features.cases.corrections import Corrections
from gateway.features.drafts.row_buttons import complete_properties
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller, access_to
from gateway.ui.case_type import type_of
from gateway.ui.forms import (
    PostedForm,
    on_refusal,
    read_form,
    refused_form,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.uploads import upload_files
from services.cases.contract.operations.appeals import AppealDecision, WithdrawAppeal
from services.cases.contract.operations.completion import (
    DeliverCompletion,
    DeliverFinalDocumentation,
    DeliverItem,
)
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.duties import AnswerDuty
from services.cases.contract.operations.endings import ReportStart
from services.cases.contract.operations.firm_requests import RequestMoreTime
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.staff_cases import (
    RegisterCase,
)
from services.chassis import clock
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.types import SCAN

router = operator_pages()

Handler = Annotated[Caller, access_to(RegisterCase)]
PATH = "/saker/{case_id}/fra-sokeren/{action}"
REQUESTS: dict[str, tuple[Any, tuple[str, ...]]] = {
    "supplement": (SupplementCase, ("text",)),
    "request_more_time": (RequestMoreTime, ("until", "reason")),
    "withdraw": (WithdrawCase, ("reason",)),
    "report_start": (ReportStart, ("started_on",)),
    "deliver_item": (DeliverItem, ("text",)),
    "deliver_completion": (DeliverCompletion, ("completed_on", "text", "orders")),
    "deliver_final_documentation": (DeliverFinalDocumentation, ()),
    "answer_duty": (AnswerDuty, ("duty_id", "text")),
    "appeal": (AppealDecision, ("text", "posted_on")),
    "withdraw_appeal": (WithdrawAppeal, ("reason",)),
}
"""The request of each of the applicant's actions, and those of its fields that are typed in."""


@router.get(PATH)
async def show_from_applicant(
    request: Request, caller: Handler, case_id: str, action: str
) -> Response:
    if action not in REQUESTS:
        raise PageNotFound
    data, form = await case_page_data(caller, case_id), await read_form(request)
    corrections, refused = Corrections(data.case, data.type), refused_form(request)
    if form.data:
        corrections.read(form)
    return await page(
        request,
        caller,
        "operator/from_applicant.html",
        **data.values,
        action=action,
        is_open=any(x.name == action and x.enabled for x in data.case.applicant_actions),
        open_items=[x for each in data.case.deficiencies for x in each.items if x.state == "open"],
        corrections=corrections.show(refused.problem if refused else None),
        lookup=None,
        pick_value=pick_value,
        purpose=SCAN,
        today=clock.today(),
    )


@router.post(PATH)
@on_refusal(
    show_from_applicant,
    **{"registered.received_on": "received_on", "registered.corrects_applicant": "same_person"},
    document_ids="scans",
    item="items",
)
async def register_from_applicant(
    request: Request, caller: Handler, case_id: str, action: str
) -> Response:
    """Send the applicant's own request, with the day of receipt and the scans."""
    if action not in REQUESTS:
        raise PageNotFound
    form, (operation, typed) = await read_form(request), REQUESTS[action]
    caller = with_idempotency_key(caller, form)
    scans = form.all("scans") + await upload_files(
        request, caller, form.files("files"), case_id=case_id, answers=SCAN, field="scans"
    )
    values: dict[str, Any] = {name: text for name in typed if (text := form.text(name))}
    values["case_id"] = case_id
    values["registered"] = {
        "received_on": form.text("received_on"),
        "document_ids": scans,
        "corrects_applicant": form.text("same_person") or None,
    }
    if operation is SupplementCase:
        await _supplement(request, caller, values, scans)
    elif operation is DeliverItem:
        for item in form.all("items") or [""]:
            delivery = {**values, "item": item or None, "document_ids": scans}
            await _send(replace(caller, key=f"{caller.key}.{item}"), form, operation, delivery)
    elif operation is AnswerDuty:
        await _send(
            caller,
            form,
            operation,
            {**values, "number": form.number("number"), "document_ids": scans},
        )
    else:
        await _send(caller, form, operation, values)
    return redirect(f"/saker/{case_id}")


async def _send(caller: Caller, form: PostedForm, operation: Any, values: dict[str, Any]) -> None:
    await caller.call_with_retry(form.request(operation, values), "DocumentNotReady")


async def _supplement(
    request: Request, caller: Caller, values: dict[str, Any], scans: list[str]
) -> None:
    """Answer the ticked items of the deficiency letter, each with the text and the scans."""
    form, case = await read_form(request), await caller.call(GetCase(case_id=values["case_id"]))
    corrections = Corrections(case, await type_of(caller, case))
    corrections.read(form)
    await complete_properties(
        request, caller, form, corrections.fields.values(), corrections.edited
    )
    corrections.check()
    corrected = {
        item: corrections.edited.get(view.name) for item, view in corrections.fields.items()
    }
    ticked = form.all("items")
    answered = [
        *ticked,
        *(x for x, value in corrected.items() if value is not None and x not in ticked),
    ]
    if form.text("has_items") and not answered and not form.text("no_item"):
        raise InvalidRequest(errors=[FieldError(field="items", code="tick_answered")])
    if answered and not (scans or "text" in values or all(map(corrected.get, answered))):
        raise InvalidRequest(errors=[FieldError(field="text", code="text_or_scan")])
    text = values.pop("text", "") if answered else ""
    answers = [
        {"item_id": item, "text": text, "document_ids": scans, "value": corrected.get(item)}
        for item in answered
    ]
    try:
        await _send(caller, form, SupplementCase, {**values, "answers": answers})
    except (InvalidRequest, RemoteRefusal) as refusal:
        refusal.errors = [_in_form(each, answered) for each in refusal.errors]
        raise


def _in_form(error: FieldError, item_ids: list[str]) -> FieldError:
    """Point an error at the form's field, which is named by item id and not by position."""
    start, at, part = (*error.field.split(".", 2), "", "")[:3]
    if start != "answers" or not at.isdigit():
        return error
    field = f"answers.{item_ids[int(at)]}.{part}" if part.startswith("value") else "text"
    return error.model_copy(update={"field": field})
