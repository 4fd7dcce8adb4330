"""Operator portal pages for rewording letters, e-mails and SMS."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.wording.families import REQUESTS, Family
from gateway.platform.session import Caller, access_to
from gateway.platform.texts import LANGUAGE_NAMES, texts
from gateway.ui.delivery_labels import sent_message
from gateway.ui.forms import on_refusal, read_form, refused_form, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.i18n import Language
from services.documents.contract.operations.wording import ListLetterWordings

router = operator_pages()
Administrator = Annotated[Caller, access_to(ListLetterWordings)]
EDITOR = "/ordlyd/{family}/{key}/{language}"
FIELD = "texts."


@router.get("/ordlyd")
async def show_letters(request: Request, caller: Administrator) -> Response:
    """List the letters that can be reworded."""
    letters = await caller.call(ListLetterWordings())
    return await page(request, caller, "operator/letter_wordings.html", letters=letters.items)


@router.get(EDITOR)
async def show_wording(
    request: Request, caller: Administrator, family: Family, key: str, language: Language
) -> Response:
    """Show the texts of a letter or message, a preview and the versions.

    After a post to `preview_wording`, the page has the posted texts instead of the saved ones.
    """
    named, requests = {"key": key, "language": language}, REQUESTS[family]
    wording = await caller.call(validate(requests.get, named))
    is_refused = refused_form(request) is not None
    unsaved = {} if is_refused else await _posted_texts(request)
    requested = validate(requests.preview, {**named, "texts": unsaved or wording.texts})
    name = texts().bound(caller.language)(f"wording.letter.{key}") if family == "letters" else ""
    return await page(
        request,
        caller,
        "operator/wording.html",
        family=family,
        name=name or sent_message(key, caller.language),
        wording=wording,
        shown={**wording.texts, **unsaved},
        seen=(await read_form(request)).text("seen") if unsaved else wording.version,
        is_unsaved=bool(unsaved),
        is_saved="lagret" in request.query_params,
        preview=None if is_refused else await caller.call(requested),
        languages=LANGUAGE_NAMES,
    )


@router.post(f"{EDITOR}/forhandsvis")
@on_refusal(show_wording)
async def preview_wording(
    request: Request, caller: Administrator, family: Family, key: str, language: Language
) -> Response:
    """Show the page with a preview of the posted texts, or their errors."""
    return await show_wording(request, caller, family, key, language)


@router.post(EDITOR)
@on_refusal(show_wording)
async def save_wording(
    request: Request, caller: Administrator, family: Family, key: str, language: Language
) -> Response:
    """Save the texts as a new version."""
    posted = await _posted_texts(request)
    await submit(request, caller, REQUESTS[family].save, key=key, language=language, texts=posted)
    return redirect(f"/ordlyd/{family}/{key}/{language}?lagret")


@router.post(f"{EDITOR}/gjenopprett")
@on_refusal(show_wording)
async def restore_wording(
    request: Request, caller: Administrator, family: Family, key: str, language: Language
) -> Response:
    """Restore an earlier version or the default."""
    values = {"key": key, "language": language, **(await read_form(request)).texts("number")}
    await submit(request, caller, REQUESTS[family].restore, **values)
    return redirect(f"/ordlyd/{family}/{key}/{language}?lagret")


async def _posted_texts(request: Request) -> dict[str, str]:
    form = await read_form(request)
    names = (name for name in form.names() if name.startswith(FIELD))
    return {name.removeprefix(FIELD): form.text(name) for name in names}
