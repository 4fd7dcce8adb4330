"""Operator portal pages for freeze windows (nedetid), during which case intake is closed."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.exemptions import GrantExemption, RevokeExemption
from services.cases.contract.operations.freezes import ChangeFreeze, ListFreezes, PlanFreeze

router = operator_pages()
Staff = Annotated[Caller, operator()]
Exempter = Annotated[Caller, access_to(GrantExemption)]
Administrator = Annotated[Caller, access_to(PlanFreeze)]


@router.get("/nedetid")
async def show_freezes(request: Request, caller: Staff) -> Response:
    """List all freeze windows."""
    found = await caller.call(ListFreezes())
    return await page(
        request,
        caller,
        "operator/freezes.html",
        tried=_refused_form(request),
        freezes=found.items,
    )


def _refused_form(request: Request) -> str:
    """Return the id of the rejected exemption form, so that only it shows the typed input."""
    freeze_id = request.path_params.get("freeze_id")
    return f"unntak-{freeze_id}" if freeze_id else ""


@router.post("/nedetid")
@on_refusal(show_freezes)
async def plan(request: Request, caller: Administrator) -> Response:
    """Schedule a freeze window."""
    form = await read_form(request)
    announce_at = form.instant("announce_at")
    await submit(request, caller, PlanFreeze, announce_at=announce_at, **_described(form))
    return redirect("/nedetid")


def _described(form: PostedForm) -> dict[str, Any]:
    """Read a freeze window's times, blocked operations and reason from the form."""
    times = {name: form.instant(name) for name in ("starts_at", "ends_at")}
    return {**times, "blocks": form.all("blocks"), "reason": form.translations("reason")}


@router.post("/nedetid/{freeze_id}/unntak")
@on_refusal(show_freezes)
async def grant_exemption(request: Request, caller: Exempter, freeze_id: str) -> Response:
    """Exempt one firm or one case from a freeze window."""
    form = await read_form(request)
    await submit(
        request,
        caller,
        GrantExemption,
        freeze_id=freeze_id,
        orgnr=form.text("orgnr") or None,
        number=form.text("number") or None,
        reason=form.text("exemption_reason"),
        ends_at=form.instant("exemption_ends_at"),
    )
    return redirect("/nedetid")


@router.post("/nedetid/unntak/{exemption_id}/avslutt")
@on_refusal(show_freezes)
async def revoke_exemption(request: Request, caller: Exempter, exemption_id: str) -> Response:
    await submit(request, caller, RevokeExemption, exemption_id=exemption_id)
    return redirect("/nedetid")


@router.get("/nedetid/{freeze_id}")
async def show_freeze(request: Request, caller: Administrator, freeze_id: str) -> Response:
    """Show the form for changing or cancelling a freeze window."""
    found = [
        each for each in (await caller.call(ListFreezes())).items if each.freeze_id == freeze_id
    ]
    if not found:
        raise PageNotFound
    return await page(request, caller, "operator/freeze.html", freeze=found[0])


@router.post("/nedetid/{freeze_id}")
@on_refusal(show_freeze)
async def change(request: Request, caller: Administrator, freeze_id: str) -> Response:
    """Change or cancel a freeze window."""
    form = await read_form(request)
    fields = {"cancel": True} if form.text("go") == "cancel" else _described(form)
    await submit(request, caller, ChangeFreeze, freeze_id=freeze_id, **fields)
    return redirect("/nedetid")
