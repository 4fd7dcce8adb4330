"""Selects the letters and photos that the firm's case page features, and names its documents."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import PurePath

from gateway.features.cases.progress import HANDLED
from gateway.platform.texts import texts
from gateway.ui.document_names import name_of
from services.cases.contract.types.case import CaseView, TimelineEntry
from services.cases.contract.types.catalogue import QuickForm
from services.chassis.i18n import Language
from services.documents.contract.types import DocumentView, LetterKind, RecordKind

RECEIPTS: tuple[RecordKind, ...] = ("application", "answer", "message", "order")
"""Generated records of what the case page shows elsewhere."""


def current_letters(case: CaseView, documents: Sequence[DocumentView]) -> list[DocumentView]:
    """Return the newest letter of each kind that still applies, the most important first."""
    newest = {each.letter: each for each in documents if each.letter and not each.replaced_by}
    answered = case.noted or (case.status == "closed" and not case.decision)
    applies: dict[LetterKind, bool] = {
        "closing": case.status == "closed_unanswered",
        "decision": case.decision is not None,
        "statement": case.decision is not None,
        "acceptance": answered or (bool(case.checklist.items) and not case.decision),
    }
    letters = [
        newest[kind] for kind, is_current in applies.items() if is_current and kind in newest
    ]
    completion = completion_letter(case, documents)
    return [completion, *letters] if completion else letters


def completion_letter(case: CaseView, documents: Sequence[DocumentView]) -> DocumentView | None:
    """Return the letter of the case's latest closing; None until it has been issued."""
    ordered_at = case.completion_letter_at
    letters = [each for each in documents if each.letter == "completion" and not each.replaced_by]
    return next((each for each in letters if ordered_at and each.created_at >= ordered_at), None)


def folded_documents(case: CaseView, documents: Sequence[DocumentView]) -> set[str]:
    """Return the ids of receipts, replaced files, letters that no longer ask anything, and the
    photos of the work, which the page shows in its grid.
    """
    past: set[LetterKind] = {"receipt"}
    if case.status != "information_requested":
        past.add("deficiency")
    if case.status not in HANDLED:
        past.add("interim")
    records = {*RECEIPTS, "outcome"} if completion_letter(case, documents) else {*RECEIPTS}
    on_site = {x for item in case.checklist.items if item.on_site for x in item.document_ids}
    return on_site & {each.document_id for each in photos_of(documents)} | {
        each.document_id
        for each in documents
        if each.replaced_by or each.letter in past or each.record in records
    }


def photos_of(documents: Sequence[DocumentView]) -> list[DocumentView]:
    """Return the accepted images that have not been replaced, newest first."""
    return [
        each
        for each in reversed(documents)
        if each.state == "accepted"
        and (each.media_type or "").startswith("image/")
        and each.pages != 0
        and not each.replaced_by
    ]


def document_names(
    case: CaseView, documents: Sequence[DocumentView], language: Language, quick: QuickForm | None
) -> Mapping[str, str]:
    """Return display names by document id. `documents` must be ordered oldest first.

    A delivered file is named after its checklist item, and a new version after the one it replaces.
    """
    names = {each.document_id: name_of(each, language) for each in documents}
    names |= {x.document_id: x.label[language] for x in case.drawings if x.revised_by}
    for item in case.checklist.items:
        if not item.condition:  # a condition's label is its full text
            names.update(dict.fromkeys(item.document_ids, item.label[language]))
    scans = {x.title["nb"]: x.title[language] for x in quick.scan.values()} if quick else {}
    for each in documents:
        if title := scans.get(PurePath(each.filename).stem):
            names[each.document_id] = title
        is_named = names[each.document_id] not in (PurePath(each.filename).stem, each.filename)
        if each.replaced_by and each.direction == "incoming" and is_named:
            names[each.replaced_by] = names[each.document_id]
    return names


def order_names(
    timeline: Sequence[TimelineEntry], documents: Sequence[DocumentView], language: Language
) -> dict[str, str]:
    """Name each record of an order after the kind of work and the event, by document id."""
    events = [x for x in timeline if {"order", "kind_title"} <= x.facts.keys()]
    return {
        each.document_id: f"{event.facts['kind_title'][language]}:"
        f" {texts().text(f'timeline.{event.action}', language)}"
        for each in documents
        if each.record == "order"
        for event in events
        if event.at == each.sent_at
        and str(event.facts["order"]) in each.title
        and texts().has(f"timeline.{event.action}")
    }
