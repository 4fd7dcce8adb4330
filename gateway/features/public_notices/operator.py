"""Operator portal pages for drafting, previewing and publishing public notices."""

from __future__ import annotations

from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import LANGUAGES, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.positions import read_shapes, write_shapes
from gateway.ui.routes import operator_pages
from services.chassis.messages import FieldError, InvalidRequest
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    GetPublicNotice,
    ListPublicNotices,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.types.public_notices import PublicNoticeKind, PublicNoticeView

router = operator_pages()
Writer = Annotated[Caller, access_to(DiscardPublicNotice)]
FIRST_KINDS = ("acute_closure", "planned_closure", "boil_water", "flood")
"""The kinds of public notice that can be published first. Other kinds update an earlier notice."""
LONGEST_AREA = 200


@router.get("/driftsmeldinger")
async def show_editor_page(
    request: Request, caller: Writer, cursor: Annotated[str, Query(max_length=64)] = ""
) -> Response:
    """List draft public notices, and the latest update of each published one."""
    utility = caller.utility
    drafts = await caller.call(ListPublicNotices(utility=utility, which="drafts", limit=100))
    found = await caller.call(ListPublicNotices(utility=utility, cursor=cursor))
    return await page(
        request,
        caller,
        "operator/public_notices.html",
        drafts=drafts.items,
        notices=found.items,
        next=found.next,
    )


@router.get("/driftsmeldinger/ny")
async def show_new(
    request: Request, caller: Writer, etter: str = "", slag: str = "", rett: bool = False
) -> Response:
    """Show the prefilled form for a new notice, or for a follow-up to the notice `etter`.

    An incident page links here with `hendelse` (its reference) and `sted` (its location).
    """
    if slag not in ("", *get_args(PublicNoticeKind)):
        raise PageNotFound
    before = await _find(caller, etter) if etter else None
    area = before.area if before else request.query_params.get("sted", "")[:LONGEST_AREA]
    values: dict[str, Any] = {"before": before, "kind": slag, "correction": rett, "area": area}
    return await _show_form(request, caller, known=before, **values)


@router.post("/driftsmeldinger/ny")
@on_refusal(show_new)
async def write(
    request: Request, caller: Writer, etter: str = "", slag: str = "", rett: bool = False
) -> Response:
    """Save a draft notice and redirect to its preview."""
    del slag
    incident = request.query_params.get("hendelse", "")
    draft = await _write(request, caller, follows=etter, correction=rett, incident=incident)
    return redirect(f"/driftsmeldinger/{draft.notice_id}")


@router.get("/driftsmeldinger/{notice_id}")
async def show_notice(request: Request, caller: Writer, notice_id: str) -> Response:
    """Show a notice or draft in every language, as the public sees it."""
    notice = await _find(caller, notice_id)
    return await page(
        request, caller, "operator/public_notice.html", notice=notice, languages=LANGUAGES
    )


@router.post("/driftsmeldinger/{notice_id}")
@on_refusal(show_notice)
async def decide(request: Request, caller: Writer, notice_id: str) -> Response:
    """Publish the previewed revision of a draft notice, or discard the draft."""
    form = await read_form(request)
    if form.text("go") == "discard":
        await submit(request, caller, DiscardPublicNotice, notice_id=notice_id)
        return redirect("/driftsmeldinger")
    await submit(
        request,
        caller,
        PublishPublicNotice,
        notice_id=notice_id,
        to_firms=form.text("to_firms") == "yes",
        alone_because=form.text("alone_because"),
    )
    return redirect(f"/driftsmeldinger/{notice_id}")


@router.get("/driftsmeldinger/{notice_id}/endre")
async def show_draft(request: Request, caller: Writer, notice_id: str) -> Response:
    draft = await _find(caller, notice_id)
    if draft.published_at and request.method == "GET":
        return redirect(f"/driftsmeldinger/{notice_id}")
    if draft.published_at:  # by a colleague, while the form was open
        return await show_notice(request, caller, notice_id)
    return await _show_form(
        request,
        caller,
        known=draft,
        before=None,
        kind=draft.kind,
        correction=draft.correction,
        area=draft.area,
    )


@router.post("/driftsmeldinger/{notice_id}/endre")
@on_refusal(show_draft)
async def rewrite(request: Request, caller: Writer, notice_id: str) -> Response:
    """Update a draft notice."""
    await _write(request, caller, notice_id=notice_id)
    return redirect(f"/driftsmeldinger/{notice_id}")


async def _show_form(
    request: Request, caller: Caller, *, known: PublicNoticeView | None, **values: Any
) -> Response:
    return await page(
        request,
        caller,
        "operator/public_notice_form.html",
        known=known,
        kinds=FIRST_KINDS,
        shapes=write_shapes(known.model_dump()["shapes"]) if known else "",
        languages=LANGUAGES,
        **values,
    )


async def _write(request: Request, caller: Caller, **which: Any) -> PublicNoticeView:
    form = await read_form(request)
    shapes = read_shapes(form.text("shapes"), form.text("utm_zone"))
    if isinstance(shapes, str):
        raise InvalidRequest(errors=[FieldError(field="shapes", code="drawing_invalid")])
    return await submit(
        request,
        caller,
        WritePublicNotice,
        kind=form.text("kind") or None,
        area=form.text("area"),
        shapes=shapes,
        extent=form.text("extent") or None,
        starts_at=form.instant("starts_at"),
        ends_at=form.instant("ends_at"),
        note=form.translations("note"),
        **which,
    )


async def _find(caller: Caller, notice_id: str) -> PublicNoticeView:
    matter = await caller.call(GetPublicNotice(utility=caller.utility, notice_id=notice_id))
    return next(each for each in matter.items if each.notice_id == notice_id)
