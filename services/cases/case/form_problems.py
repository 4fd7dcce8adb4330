"""What is wrong with a case's form: its answers, its files and the case that it names."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from services.cases.catalogue.approval import approval_of
from services.cases.catalogue.corrections import correction_of, effect_of
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.forms import FieldProblem
from services.cases.domain.references import can_be_referred_to
from services.cases.model import Case
from services.cases.store import access, case_types, documents

if TYPE_CHECKING:
    from services.cases.case.guarded import GuardedCase


def find_problems(case: GuardedCase) -> list[FieldProblem]:
    """Return the form's missing or incomplete answers and unusable files or references."""
    row, shown = case.row, case.type.visible(case.row.form)
    return [
        *case.type.find_problems(row.form, row.unfinished),
        *find_reference_problems(case, shown),
        *_file_problems(case, case.type.attachments(shown)),
    ]


def find_reference_problems(case: GuardedCase, shown: dict[str, Any]) -> Iterator[FieldProblem]:
    """Yield a problem for each referenced case that is hidden or cannot be referred to."""
    for field in case.type.fields.values():
        if field.type != "case" or field.name not in shown:
            continue
        if code := _reference_problem(case, case.find_named(shown[field.name]), field):
            step = case.type.definition.step_of(field.name)
            yield FieldProblem(field=field.name, code=code, step=step)


def _reference_problem(case: GuardedCase, named: Case | None, field: FieldView) -> str:
    if named is None or named.id == case.row.id:
        return "case_unknown"
    if case.row.lifecycle == "appeal" and named.is_reversed:
        return ""
    if field.refers_to and not can_be_referred_to(
        named.status, field.refers_to, may_be_appealed=named.may_be_appealed
    ):
        return f"case_not_{field.refers_to}"
    if field.name != case.type.case_field or case.effect is None:
        return ""
    standing = access.access_level_of(named, case.actor)
    its_type = case_types.get(case.work.session, named.type, named.type_version)
    is_ending = case.effect in ("replaces", "ends")
    approval = approval_of(correction_of(its_type) or its_type, named.form, None)
    is_for_period = approval is not None and approval.meaning == "permit_for_period"
    problems = {
        "case_not_yours": standing == "read" or (is_ending and standing == "contribute"),
        "case_not_main": effect_of(its_type) in ("holds", "amends"),
        "case_not_permit": is_ending and not named.is_granted,
        "case_of_other_type": (case.effect == "replaces" and named.type != case.row.type)
        or (case.effect == "ends" and not is_for_period),
    }
    return next((code for code, applies in problems.items() if applies), "")


def _file_problems(case: GuardedCase, attached: dict[str, FieldView]) -> Iterator[FieldProblem]:
    """Yield a problem for each attachment that was rejected or has a disallowed media type.

    A file uploaded as the field's own kind was already checked by the documents service.
    """
    found = documents.find(case.work.session, case.row.id, attached)
    for document_id, document in found.items():
        field = attached[document_id]
        allowed = {None, "", *field.accept}
        if document.state == "rejected":
            code = "document_rejected"
        elif document.kind != field.kind and document.media_type not in allowed:
            code = "media_type_not_allowed"
        else:
            continue
        step = case.type.definition.step_of(field.name)
        facts = {"document_id": document_id, "filename": document.filename}
        if document.reason:
            facts["reason"] = document.reason
        yield FieldProblem(field=field.name, code=code, step=step, facts=facts)
