"""Operator portal pages for the pictures and attachments of news, seminars and the manual."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response
from fastapi.responses import JSONResponse

from gateway.platform.posted_files import store_posted_file
from gateway.platform.problem import Problem, why_rejected
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.platform.texts import texts
from gateway.ui.forms import (
    FAILURES,
    PostedForm,
    on_refusal,
    problem_for,
    read_form,
    submit,
    validate,
    with_idempotency_key,
)
from gateway.ui.new_pictures import UNSAVED_PAGE
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.i18n import Language
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.operations import GetDocument, StartPublicFile
from services.documents.contract.types import DocumentView
from services.notify.contract.operations.public_files import (
    GetPublicFile,
    PutAttachment,
    PutPicture,
    RemovePublicFile,
)
from services.notify.contract.types.public_files import PublicFile, PublicFileKind

router = operator_pages()
Editor = Annotated[Caller, access_to(GetPublicFile)]
PAGES = {"news": "/nyheter/", "seminar": "/fagdager/", "manual": "/hjelpesider/"}
"""The editor's URL prefix for each kind of published page."""
LABELS = {
    "alt": "public_files.alt",
    "caption": "public_files.caption",
    "credit": "public_files.credit",
}


@router.get("/bilder/{shown_on}")
async def show_new_picture(request: Request, caller: Editor, shown_on: str) -> Response:
    return await _show(request, caller, "picture", shown_on)


@router.get("/vedlegg/{shown_on}")
async def show_new_attachment(request: Request, caller: Editor, shown_on: str) -> Response:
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
    file = await caller.call(GetPublicFile(document_id=document_id))
    await submit(request, caller, RemovePublicFile, document_id=document_id)
    return redirect(_home(file.shown_on))


@router.post("/nytt-bilde")
async def upload_picture(request: Request, caller: Editor) -> Response:
    """Upload a picture for the text editor's script, without attaching it to a page.

    Answers as `get_picture_state` does. A picture that is never attached is deleted after a day.
    """
    try:
        return _state(caller, await _upload(request, caller, "picture", UNSAVED_PAGE))
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        return JSONResponse({"message": _explain(problem, caller.language)}, problem.status)


@router.get("/nytt-bilde/{document_id}")
async def get_picture_state(caller: Editor, document_id: str) -> Response:
    """Return JSON that says whether a picture has passed inspection; 422 if it was rejected."""
    return _state(caller, await caller.call(GetDocument(document_id=document_id)))


def _state(caller: Caller, document: DocumentView) -> Response:
    if document.state == "rejected":
        reason = why_rejected(document.filename, document.reason, caller.language)
        return JSONResponse({"message": reason}, 422)
    accepted = document.state == "accepted"
    return JSONResponse({"document_id": document.document_id, "accepted": accepted})


def _explain(problem: Problem, language: Language) -> str:
    """Return a problem as one text, with each error after the label of its field."""
    lines = []
    for error in problem.errors:
        label = LABELS.get(error.field.partition(".")[0])
        lines.append(
            f"{texts().text(label, language)}: {error.message}" if label else error.message
        )
    return " ".join(lines or (problem.title, problem.detail)).strip()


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
    document = await _upload(request, caller, kind, shown_on)
    return await _put(request, caller, kind, shown_on, document.document_id)


async def _upload(
    request: Request, caller: Caller, kind: PublicFileKind, shown_on: str
) -> DocumentView:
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
        return await store_posted_file(request, sender, chosen[0], await sender.call(announced))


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
