"""The choices of the form with which a firm sends a drawing or a document unasked."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from gateway.features.cases.progress import HANDLED
from gateway.platform.texts import texts
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView
from services.chassis.i18n import Language
from services.documents.contract.types import DocumentView

NEW_DRAWING = "drawing"
Option = tuple[str, str, str]
"""A choice's value, label and file name."""


@dataclass(frozen=True)
class Sending:
    is_decided: bool
    revisions: list[Option]
    """The drawings, which need a new decision."""
    supplements: list[Option]
    """What is simply added to the case."""


def choices(
    case: CaseView, type: CaseTypeView, documents: Sequence[DocumentView], language: Language
) -> Sending:
    text, is_decided = texts().bound(language), case.status not in HANDLED
    files = {each.document_id: each for each in documents if not each.replaced_by}
    labels = {
        name: field.label[language]
        for step in type.steps
        for field in step.fields
        if field.type == "attachment"
        for name in case.values.get(field.name, ())
    }
    drawings = [
        (
            each.first_version if is_decided else each.document_id,
            text("drawings.new_version", name=each.label[language]),
            files[each.document_id].filename if each.document_id in files else "",
        )
        for each in case.drawings
    ]
    drawings.append((NEW_DRAWING, text("drawings.new_drawing"), ""))
    others = [("", text("drawings.something_else"), "")] + [
        (name, text("drawings.new_version", name=labels.get(name, each.title)), each.filename)
        for name, each in files.items()
        if (name in labels or (each.answers == "supplement" and each.sent_at))
        and name not in {drawing.document_id for drawing in case.drawings}
    ]
    if not is_decided:
        return Sending(is_decided, [], [*drawings, *others])
    return Sending(is_decided, [] if case.effect in ("holds", "amends") else drawings, others)
