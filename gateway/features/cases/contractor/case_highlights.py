"""Selects the letters and photos that the firm's case page features, and names its documents."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import PurePath

from gateway.ui.document_names import name_of
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import QuickForm
from services.chassis.i18n import Language
from services.documents.contract.types import DocumentView, LetterKind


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
