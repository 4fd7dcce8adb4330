"""Operator portal pages for editing the manual and reviewing unanswered searches."""

from __future__ import annotations

import asyncio
from collections.abc import Collection
from itertools import count
from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response
from markupsafe import Markup

from gateway.features.manual.manual import manual_with, read
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.platform.state import gateway_of
from gateway.platform.texts import LANGUAGE_NAMES
from gateway.settings import Portal
from gateway.ui.forms import LANGUAGES, PostedForm, on_refusal, read_form, submit, validate
from gateway.ui.manual.shipped import chapter_locations, fingerprint, groups_of, shipped_chapter
from gateway.ui.new_pictures import attach, for_preview, new_pictures
from gateway.ui.page import page, redirect
from gateway.ui.prose import pieces_of
from gateway.ui.rendering import render
from gateway.ui.routes import operator_pages
from gateway.ui.site_context import SiteContextCache
from services.chassis import clock
from services.chassis.norway import plain_words
from services.notify.contract.operations.manual import (
    DropManualChapter,
    ListManualChapters,
    ListManualQuestions,
    ListManualVersions,
    SettleManualQuestion,
    WriteManualChapter,
)
from services.notify.contract.types.manual import ManualChapter

router = operator_pages()
Editor = Annotated[Caller, access_to(ListManualQuestions)]
HOME = "/hjelpesider"
NEW = "ny"
"""The placeholder slug of a chapter that has not been saved yet."""
LONGEST_SLUG = 60


@router.get(HOME)
async def show_editor_page(request: Request, caller: Editor) -> Response:
    """List both portals' chapters, marking customised ones, and the unanswered searches."""
    own, requested = await asyncio.gather(_own(caller), caller.call(ListManualQuestions()))
    portals: tuple[Portal, ...] = get_args(Portal)
    return await page(
        request,
        caller,
        "operator/manual.html",
        manuals=[(each, manual_with(own.values(), each, caller.language)) for each in portals],
        own=own,
        outdated=[slug for slug, each in own.items() if each.shipped != fingerprint(slug)],
        questions=requested.items,
    )


@router.post(HOME)
@on_refusal(show_editor_page)
async def settle(request: Request, caller: Editor) -> Response:
    """Dismiss an unanswered search."""
    fields = (await read_form(request)).texts("portal", "words")
    await submit(request, caller, SettleManualQuestion, **fields)
    return redirect(f"{HOME}#sporsmal")


@router.get(HOME + "/" + NEW)
async def show_new(
    request: Request,
    caller: Editor,
    portal: str = "contractor",
    sporsmal: Annotated[str, Query(max_length=200)] = "",
) -> Response:
    """Show the form for a new chapter, optionally prefilled from an unanswered search."""
    form = await read_form(request)  # posted values, if the form was rejected
    requested, asked_on = form.text("asked", sporsmal), form.text("asked_on", portal)
    places = [
        (f"{each}:{group.name}", each, group.title)
        for each in get_args(Portal)
        for group in groups_of(each)
    ]
    values = {
        "title": {"nb": requested.capitalize()},
        "places": places,
        "place": next((name for name, each, _ in places if each == asked_on), ""),
        "asked": requested,
        "asked_on": asked_on,
    }
    return await _form(request, caller, NEW, **values)


@router.get(HOME + "/{slug}")
async def show_chapter(
    request: Request, caller: Editor, slug: str, utgave: int | None = None
) -> Response:
    """Show the edit form with a chapter's current text, or with its earlier version `utgave`."""
    own, kept = await asyncio.gather(_own(caller), caller.call(ListManualVersions(slug=slug)))
    now = own.get(slug)
    chosen = next((each for each in kept.items if each.version == utgave), now)
    if chosen is None and not fingerprint(slug):
        raise PageNotFound
    texts = chosen.model_dump(include={"title", "text", "asked_as"}) if chosen else _shipped(slug)
    return await _form(
        request,
        caller,
        slug,
        **texts,
        own=now,
        read_in=now.portal if now else chapter_locations().get(slug, (None,))[0],
        earlier=chosen if chosen is not now else None,
        versions=kept.items,
        shipped=_shipped(slug) if now and fingerprint(slug) else None,
        outdated=now is not None and now.shipped != fingerprint(slug),
    )


@router.post(HOME + "/" + NEW)
@on_refusal(show_new)
async def write_new(request: Request, caller: Editor) -> Response:
    """Create a chapter and dismiss the unanswered search that it answers."""
    form = await read_form(request)
    portal, _, part = form.text("place").partition(":")
    slug = _free_slug(form.text("title.nb"), (await _own(caller)).keys())
    fields = {"slug": slug, "portal": portal, "part": part}
    await _write(request, caller, **fields)
    if requested := form.text("asked"):
        settled = validate(
            SettleManualQuestion, {"portal": form.text("asked_on"), "words": requested}
        )
        await caller.call(settled, step="question")
    return redirect(f"{HOME}/{slug}")


@router.post(HOME + "/{slug}/forhandsvis")
async def preview(request: Request, caller: Editor, slug: str) -> Response:
    """Preview the chapter form in each language without saving it."""
    own = (await _own(caller)).get(slug)
    form = await read_form(request)
    saved = [file for file in own.files if file.state == "accepted"] if own else []
    written = ManualChapter(
        slug=slug,
        version=0,
        portal="contractor",
        part="",
        **_texts(form),
        shipped="",
        dropped=False,
        written_at=clock.now(),
        written_by=caller.actor.name,
        files=[*saved, *for_preview(new_pictures(form, "text"))],
    )
    site = await gateway_of(request).part(SiteContextCache).get(caller.utility)
    seen = [
        (language, LANGUAGE_NAMES[language], _as_read(written, language, site))
        for language in LANGUAGES
        if language in written.text or language == "nb"
    ]
    text = "manual_desk.preview_words"
    return await page(request, caller, "operator/desk_preview.html", seen=seen, said=text)


@router.post(HOME + "/{slug}")
@on_refusal(show_chapter)
async def rewrite(request: Request, caller: Editor, slug: str) -> Response:
    """Save and publish a chapter, or delete the utility's version to restore the built-in text."""
    form = await read_form(request)
    if form.text("go") == "drop":
        await submit(request, caller, DropManualChapter, slug=slug)
        return redirect(HOME)
    now = (await _own(caller)).get(slug)
    if now is None and slug not in chapter_locations():
        raise PageNotFound
    portal, part = (now.portal, now.part) if now else chapter_locations()[slug]
    fields = {"slug": slug, "portal": portal, "part": part, "shipped": fingerprint(slug)}
    await _write(request, caller, **fields)
    return redirect(f"{HOME}/{slug}")


async def _own(caller: Caller) -> dict[str, ManualChapter]:
    """Return the utility's own chapters by slug."""
    found = await caller.call(ListManualChapters(utility=caller.utility))
    return {each.slug: each for each in found.items}


async def _form(request: Request, caller: Caller, slug: str, **values: Any) -> Response:
    unset: dict[str, Any] = {
        **{name: {} for name in ("title", "text", "asked_as")},
        **dict.fromkeys(("places", "versions"), ()),
        **dict.fromkeys(("own", "read_in", "earlier", "shipped", "outdated"), None),
        **dict.fromkeys(("asked", "asked_on", "place"), ""),
    }
    template = "operator/manual_chapter.html"
    return await page(request, caller, template, slug=slug, **{**unset, **values})


def _shipped(slug: str) -> dict[str, dict[str, str]]:
    """Return a built-in chapter as form values."""
    chapters = {language: shipped_chapter(slug, language) for language in LANGUAGES}
    return {
        "title": {language: each.title for language, each in chapters.items()},
        "text": {language: each.text for language, each in chapters.items()},
        "asked_as": {
            language: ", ".join(place.asked_as for place in each.places if place.asked_as)
            for language, each in chapters.items()
        },
    }


async def _write(request: Request, caller: Caller, slug: str, **place: Any) -> None:
    """Save a chapter from the form, and attach the pictures that were uploaded in its editor."""
    form = await read_form(request)
    pictures = new_pictures(form, "text")
    await submit(request, caller, WriteManualChapter, slug=slug, **place, **_texts(form))
    await attach(caller, form, pictures, f"manual:{slug}")


def _texts(form: PostedForm) -> dict[str, Any]:
    return {part: form.translations(part) for part in ("title", "text", "asked_as")}


def _free_slug(title: str, taken: Collection[str]) -> str:
    """Build a slug from the title, adding a number if another chapter already uses it."""
    words = "-".join(plain_words(title))[:LONGEST_SLUG].strip("-")
    slug = words if len(words) > 2 else f"side-{words}".strip("-")
    numbered = (slug if number == 1 else f"{slug}-{number}" for number in count(1))
    return next(each for each in numbered if each not in taken and not fingerprint(each))


def _as_read(written: ManualChapter, language: Any, site: Any) -> Markup:
    chapter = read(written, language)
    values = {"chapter": chapter, "pieces": pieces_of(chapter.text), "site": site}
    shown = render("shared/parts/chapter.html", language, values)
    return Markup(shown)  # noqa: S704 - the template escapes its values
