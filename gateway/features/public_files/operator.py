"""Operator portal pages for the pictures and attachments of news, seminars and the manual."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.platform.posted_files import store_posted_file
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, operator
from gateway.ui.forms import (
    PostedForm,
    on_refusal,
    read_form,
    submit,
    validate,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.operations import StartPublicFile
from services.notify.contract.operations.public_files import (
    GetPublicFile,
    PutAttachment,
    PutPicture,
    RemovePublicFile,
)
from services.notify.contract.types.public_files import PublicFile, PublicFileKind

router = operator_pages()
Editor = Annotated[Caller, operator("editor")]
PAGES = {"news": "/nyheter/", "seminar": "/fagdager/", "manual": "/hjelpesider/"}
"""The editor's URL prefix for each kind of published page."""


@router.get("/bilder/{shown_on}")
async def show_new_picture(request: Request, caller: Editor, shown_on: str) -> Response:
    """Show the form for adding a picture."""
    return await _show(request, caller, "picture", shown_on)


@router.get("/vedlegg/{shown_on}")
async def show_new_attachment(request: Request, caller: Editor, shown_on: str) -> Response:
    """Show the form for adding an attachment."""
    return await _show(request, caller, "attachment", shown_on)


@router.get("/filer/{document_id}")
async def show_file(request: Request, caller: Editor, document_id: str) -> Response:
    """Show the form for editing a file's caption, alt text and credit."""
    file = await caller.call(GetPublicFile(document_id=document_id))
    return await _show(request, caller, file.kind, file.shown_on, file)


@router.post("/bilder/{shown_on}")
@on_refusal(show_new_picture)
async def add_picture(request: Request, caller: Editor, shown_on: str) -> Response:
    """Upload a picture with its caption, alt text and credit."""
    return await _add(request, caller, "picture", shown_on)


@router.post("/vedlegg/{shown_on}")
@on_refusal(show_new_attachment)
async def add_attachment(request: Request, caller: Editor, shown_on: str) -> Response:
    """Upload an attachment with its caption."""
    return await _add(request, caller, "attachment", shown_on)


@router.post("/filer/{document_id}")
@on_refusal(show_file)
async def describe_file(request: Request, caller: Editor, document_id: str) -> Response:
    """Update a file's caption, alt text and credit."""
    file = await caller.call(GetPublicFile(document_id=document_id))
    return await _put(request, caller, file.kind, file.shown_on, document_id)


@router.post("/filer/{document_id}/fjern")
@on_refusal(show_file)
async def remove_file(request: Request, caller: Editor, document_id: str) -> Response:
    """Remove a file from its page."""
    file = await caller.call(GetPublicFile(document_id=document_id))
    await submit(request, caller, RemovePublicFile, document_id=document_id)
    return redirect(_home(file.shown_on))


def _home(shown_on: str) -> str:
    """Return the editor URL of the page that shows a file. Raises PageNotFound."""
    kind, _, slug = shown_on.partition(":")
    if kind not in PAGES or not slug:
        raise PageNotFound
    return f"{PAGES[kind]}{slug}#filer"


async def _show(
    request: Request,
    caller: Caller,
    kind: PublicFileKind,
    shown_on: str,
    file: PublicFile | None = None,
) -> Response:
    home = _home(shown_on)
    return await page(request, caller, "operator/public_file.html", kind=kind, file=file, home=home)


async def _add(request: Request, caller: Caller, kind: PublicFileKind, shown_on: str) -> Response:
    """Validate the file's texts first, so that no unused file is stored, then upload it."""
    async with request.form() as data:
        form = PostedForm(data)
        operation, words = await _read_texts(request, kind)
        validate(operation, {"shown_on": shown_on, "document_id": "new", **words})
        chosen = form.files("file")
        if not chosen:
            raise InvalidRequest(errors=[FieldError(field="file", code="no_file")])
        sender = with_idempotency_key(caller, form)
        announced = StartPublicFile(
            kind=kind, filename=(chosen[0].filename or "")[-200:], size=chosen[0].size or 0
        )
        document = await store_posted_file(request, sender, chosen[0], await sender.call(announced))
        return await _put(request, caller, kind, shown_on, document.document_id)


async def _put(
    request: Request, caller: Caller, kind: PublicFileKind, shown_on: str, document_id: str
) -> Response:
    operation, words = await _read_texts(request, kind)
    await submit(request, caller, operation, shown_on=shown_on, document_id=document_id, **words)
    return redirect(_home(shown_on))


async def _read_texts(
    request: Request, kind: PublicFileKind
) -> tuple[type[PutPicture | PutAttachment], dict[str, Any]]:
    """Return the request type for a kind of file, and its text fields from the form."""
    form = await read_form(request)
    caption = form.translations("caption")
    if kind == "attachment":
        return PutAttachment, {"caption": caption}
    credit = form.text("credit")
    return PutPicture, {"caption": caption, "alt": form.translations("alt"), "credit": credit}
