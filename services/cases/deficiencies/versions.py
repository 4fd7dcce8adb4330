"""New drawings, and new versions of documents, that a firm sends of its own accord."""

from __future__ import annotations

from collections.abc import Mapping

from services.cases.case import drawings
from services.cases.case.locked import LockedCase
from services.cases.contract.errors import EmptyAnswer
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.submissions import with_files
from services.cases.effects.refresh import change
from services.cases.store import submissions
from services.chassis.messages import FieldError, InvalidRequest


def apply(case: LockedCase, request: SupplementCase, answered: Mapping[str, str]) -> dict[str, str]:
    """Put the request's files in the place of the one that they replace, and return that pair.

    `answered` has the files that the answers to a deficiency letter replace. Raises EmptyAnswer,
    and InvalidRequest for an unknown file or a drawing that needs a new decision.
    """
    row, old, files = case.row, request.replaces, request.document_ids
    if (old or request.is_drawing) and not files:
        raise EmptyAnswer(errors=[FieldError(field="document_ids", code="required")])
    named = (x for x in drawings.current(case) if old in (x.document_id, x.first_version))
    drawing = next(named, None)
    is_drawing = request.is_drawing or drawing is not None
    if is_drawing and row.status not in BEING_HANDLED:
        raise InvalidRequest(errors=[FieldError(field="replaces", code="needs_revision")])
    if drawing and drawing.revised_by:  # the case is handled again, after its decision fell
        change(row, superseded=[*row.effects.superseded, drawing.document_id])
        is_own = drawing.first_version in {x.document_id for x in drawings.submitted(case)}
        old = drawing.first_version if is_own else ""
    is_in_form = old in case.type.attachments(row.form)
    if old and (old in files or not (is_in_form or _was_sent_later(case, old))):
        raise InvalidRequest(errors=[FieldError(field="replaces", code="not_replaceable")])
    if is_in_form and row.status in BEING_HANDLED:
        case.set_form(dict(with_files(row.form, old, files, case.type.attachment_fields)))
    replaced = {old: files[0]} if old else {}
    is_outside = is_drawing and not is_in_form
    drawings.follow_supplement(case, {**answered, **replaced}, files if is_outside else [])
    return replaced


def _was_sent_later(case: LockedCase, document_id: str) -> bool:
    sent = submissions.list_versions(case.work.session, case.row.id)
    return any(document_id in each.beside for each in sent)
