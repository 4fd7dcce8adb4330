"""The owner's page, and the firm's forms that ask for the owner's confirmation."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.cases.contractor.case import show_case
from gateway.features.owners.sending import recipient_in, send_link
from gateway.platform.api.downloads import download
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, Contractor, Public, access_to
from gateway.platform.state import gateway_of
from gateway.ui.forms import on_refusal, read_form, submit, with_idempotency_key
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from gateway.ui.uploads import upload_file
from services.cases.contract.operations.owners import (
    AnswerAsOwner,
    GetOwnerPage,
    SendOwnerLink,
    SendOwnerSignature,
)
from services.cases.contract.types.owners import OwnerPage
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.operations.journal import (
    GetShieldedParts,
    OpenLetterForOwner,
    ShieldedParts,
)

router = contractor_pages()


@router.get("/eier/{secret}")
async def show_owner_page(request: Request, caller: Public, secret: str) -> Response:
    """Show a link's case. It fails rather than guess while the journal is unavailable."""
    case = await caller.call(GetOwnerPage(secret=secret))
    shielded = await caller.call(GetShieldedParts(case_id=case.case_id))
    return await page(
        request,
        caller,
        "contractor/owner.html",
        case=_without_shielded(case, shielded),
        shielded=shielded,
    )


def _without_shielded(case: OwnerPage, shielded: ShieldedParts) -> OwnerPage:
    """Any shielding hides the address, the work and the letters. A decision's hides its text."""
    hidden: dict[str, Any] = {}
    if shielded.anything:
        answer = case.answer and case.answer.model_copy(update={"reason": ""})
        hidden = {"place": "", "work": "", "description": "", "letters": {}, "answer": answer}
    if shielded.decision and case.decision:
        blank = {"text": "", "conditions": [], "legal_basis": ""}
        hidden["decision"] = case.decision.model_copy(update=blank)
    return case.model_copy(update=hidden)


@router.get("/eier/{secret}/brev/{kind}")
async def read_owner_letter(request: Request, caller: Public, secret: str, kind: str) -> Response:
    case = await caller.call(GetOwnerPage(secret=secret))
    if kind not in case.letters:
        raise PageNotFound
    letter = OpenLetterForOwner(case_id=case.case_id, document_id=case.letters[kind])
    return await download(gateway_of(request).objects, await caller.call(letter))


@router.post("/eier/{secret}")
@on_refusal(show_owner_page)
async def answer_as_owner(request: Request, caller: Public, secret: str) -> Response:
    form = await read_form(request)
    if confirms := form.text("go") == "confirm":
        case = await caller.call(GetOwnerPage(secret=secret))
        if (await caller.call(GetShieldedParts(case_id=case.case_id))).anything:
            return redirect(f"/eier/{secret}")  # it says why the hidden facts cannot be confirmed
    await submit(
        request,
        caller,
        AnswerAsOwner,
        secret=secret,
        confirms=confirms,
        reason=form.text("reason"),
    )
    return redirect(f"/eier/{secret}")


@router.post("/saker/{case_id}/eier")
@on_refusal(show_case)
async def ask_owner(request: Request, caller: Contractor, case_id: str) -> Response:
    form = await read_form(request)
    link = form.request(SendOwnerLink, {"case_id": case_id, **recipient_in(form)})
    await send_link(request, with_idempotency_key(caller, form), link)
    return redirect(f"/saker/{case_id}")


@router.post("/saker/{case_id}/fullmakt")
@on_refusal(show_case)
async def send_signature(
    request: Request,
    caller: Annotated[Caller, access_to(SendOwnerSignature, "contractor")],
    case_id: str,
) -> Response:
    form = await read_form(request)
    caller, files = with_idempotency_key(caller, form), form.files("signature")
    if not files:
        raise InvalidRequest(errors=[FieldError(field="signature", code="missing")])
    file = await upload_file(request, caller, files[0], case_id=case_id, kind="FULLMAKT")
    signature = form.request(
        SendOwnerSignature, {"case_id": case_id, "document_id": file.document_id}
    )
    await caller.call_with_retry(signature, "DocumentNotReady")
    return redirect(f"/saker/{case_id}")
