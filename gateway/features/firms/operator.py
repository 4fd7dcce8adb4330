"""The firm registrar's pages for reviewing firms and their qualifications."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Depends, Query, Request, Response

from gateway.platform.letter_previews import preview_firm_letter
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, operator
from gateway.ui.forms import on_refusal, read_form, submit, validate
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.messages import Command
from services.documents.contract.operations import ListFirmLetters
from services.documents.contract.types import FirmDecision
from services.identity.contract.operations import firms, qualifications
from services.identity.contract.types.firms import FirmView

router = operator_pages()
Staff = Annotated[Caller, operator()]
Registrar = Annotated[Caller, operator("firm_registrar")]
QualificationReader = Annotated[Caller, operator("firm_registrar", "administrator", "auditor")]
STATUSES = ("waiting", "approved", "suspended", "rejected", "merged")
MOVES: dict[str, tuple[type[Command[FirmView]], tuple[str, ...]]] = {
    "godkjenn": (firms.ApproveFirm, ("note", "edition")),
    "avvis": (firms.RejectFirm, ("reason", "edition")),
    "rett": (firms.CorrectFirm, ("name", "orgnr")),
    "godta-navn": (firms.ApproveFirmName, ("name",)),
    "avvis-navn": (firms.RefuseFirmName, ("name", "reason")),
    "godta-fagomrader": (firms.ApproveFirmProfessions, ("professions",)),
    "avvis-fagomrader": (firms.RefuseFirmProfessions, ("professions", "reason")),
    "sperr": (firms.SuspendFirm, ("reason",)),
    "opphev": (firms.LiftSuspension, ()),
    "sla-sammen": (firms.MergeFirm, ("into",)),
}
"""Maps each action's URL segment to its request type and form fields."""
LETTERS: dict[str, FirmDecision] = {
    "godkjenn": "approved",
    "avvis": "rejected",
    "sperr": "suspended",
    "opphev": "lifted",
}
"""The actions that send the firm a decision letter."""
MULTI_VALUE_FIELDS = ("professions",)
"""The form fields that can have several values."""


@dataclass(frozen=True)
class FirmsQuery:
    """The query parameters of the firm list."""

    status: Annotated[str, Query(max_length=20)] = "waiting"
    q: Annotated[str, Query(max_length=100)] = ""
    warned: Annotated[bool, Query()] = False
    cursor: Annotated[str, Query(max_length=300)] = ""

    @property
    def chosen(self) -> str:
        """The status filter. Empty when searching or listing firms with warnings."""
        known = self.status if self.status in STATUSES else "waiting"
        return "" if self.q.strip() or self.warned else known

    @property
    def query(self) -> str:
        """The list's query string without its cursor."""
        return urlencode({"status": self.status, "q": self.q, "warned": int(self.warned)})

    def request(self) -> firms.ListFirms:
        """Build the `ListFirms` request for this query."""
        return validate(
            firms.ListFirms,
            {
                "status": self.chosen or None,
                "q": self.q.strip(),
                "warned": self.warned,
                "cursor": self.cursor,
            },
        )


@router.get("/foretak")
async def show_firms(
    request: Request, caller: Staff, asked: Annotated[FirmsQuery, Depends()]
) -> Response:
    """List firms by status, longest waiting first. A search covers every status."""
    found = await caller.call(asked.request())
    values: dict[str, Any] = {
        "rows": found.items,
        "next": found.next,
        "asked": asked,
        "chosen": asked.chosen,
        "statuses": STATUSES,
    }
    if request.headers.get("hx-request"):
        return fragment(request, caller, "operator/parts/firm_list.html", **values)
    return await page(request, caller, "operator/firms.html", **values)


@router.get("/foretak/{firm_id}")
async def show_firm(request: Request, caller: Staff, firm_id: str) -> Response:
    """Show a firm's profile, Enhetsregisteret data, users and decision letters."""
    firm = await caller.call(firms.GetFirm(firm_id=firm_id))
    letters = await or_none(caller.call(ListFirmLetters(firm_id=firm_id)))
    return await page(request, caller, "operator/firm.html", firm=firm, letters=letters)


@router.post("/foretak/{firm_id}/forhandsvis/{move}")
@on_refusal(show_firm)
async def preview_letter(request: Request, caller: Registrar, firm_id: str, move: str) -> Response:
    """Return a PDF preview of the decision letter that the firm would receive."""
    if move not in LETTERS:
        raise PageNotFound
    operation, fields = MOVES[move]
    values = (await read_form(request)).texts(*fields)
    validate(operation, {"firm_id": firm_id, **values})
    words = values.get("reason") or values.get("note", "")
    return await preview_firm_letter(caller, firm_id, LETTERS[move], words)


@router.post("/foretak/{firm_id}/{move}")
@on_refusal(show_firm)
async def decide_firm(request: Request, caller: Registrar, firm_id: str, move: str) -> Response:
    """Perform a registrar's action on a firm. Sensitive actions first require a step-up."""
    if move not in MOVES:
        raise PageNotFound
    operation, fields = MOVES[move]
    form = await read_form(request)
    values = {
        name: form.all(name) if name in MULTI_VALUE_FIELDS else form.text(name) for name in fields
    }
    await submit(request, caller, operation, firm_id=firm_id, **values)
    return redirect(f"/foretak/{form.text('into') if move == 'sla-sammen' else firm_id}")


@router.get("/kompetanse")
async def show_qualifications(request: Request, caller: QualificationReader) -> Response:
    """List qualifications awaiting review, oldest first."""
    waiting = (await caller.call(qualifications.ListQualifications())).items
    return await page(request, caller, "operator/qualifications.html", waiting=waiting)


@router.post("/kompetanse/{qualification_id}")
@on_refusal(show_qualifications)
async def decide_qualification(
    request: Request, caller: Registrar, qualification_id: str
) -> Response:
    """Verify a qualification, or reject it with a reason."""
    form = await read_form(request)
    decided = {"qualification_id": qualification_id}
    if form.text("go") == "verify":
        await submit(request, caller, qualifications.VerifyQualification, **decided)
    else:
        refusal, reason = qualifications.RefuseQualification, form.text("reason")
        await submit(request, caller, refusal, **decided, reason=reason)
    return redirect("/kompetanse")
