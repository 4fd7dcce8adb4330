"""Submission versions of a case: one for the first submission and one for each supplement."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import bindparam, func, select
from sqlalchemy.orm import Session
from sqlalchemy.orm.attributes import set_committed_value

from services.cases.domain.internal_answers import without_internal
from services.cases.domain.withheld import answer_key
from services.cases.model import Case, Submission
from services.chassis.db.work import Work

_LAST_VERSION = select(func.max(Submission.version)).where(
    Submission.case_id == bindparam("case_id")
)


def add(
    work: Work,
    case: Case,
    *,
    letter: int | None = None,
    items: Sequence[int] = (),
    text: str = "",
    beside: Sequence[str] = (),
    answered: Mapping[str, Any] | None = None,
    corrects: bool = False,
) -> Submission:
    """Append a version with the case's current form.

    `beside` are files that belong to no field. `answered` are the values sent with this version;
    they are stored even if the form hides their fields.
    """
    last = work.session.scalar(_LAST_VERSION, {"case_id": case.id}) if case.received_at else None
    sent = Submission(
        case_id=case.id,
        version=(last or 0) + 1,
        at=work.now,
        by_id=work.actor.user_id,
        by_name=work.actor.name,
        written_by=work.actor.firm_id,
        letter=letter,
        items=list(items),
        text=text,
        form={**(answered or {}), **case.form},
        beside=list(beside),
        corrects=corrects,
    )
    if case.withheld:
        typed = typed_answers(case, [*list_versions(work.session, case.id), sent])
        case.withheld = case.withheld.model_copy(update={"typed": typed})
    work.append(sent)
    return sent


def typed_answers(case: Case, versions: Sequence[Submission]) -> frozenset[str]:
    """Return `Withheld.typed`. The author of a form that began with copied answers is unknown."""
    origin = case.origin
    is_prefilled = case.continues or origin.copy_of or origin.reference or origin.is_after_the_work
    earlier = [{}, *(each.form for each in versions)]
    return frozenset(
        answer_key(sent.written_by, name, value)
        for sent, before in zip(versions, earlier, strict=False)
        if sent.written_by and not (is_prefilled and sent.version == 1)
        for name, value in sent.form.items()
        if value != before.get(name)
    )


def list_versions(session: Session, case_id: str) -> Sequence[Submission]:
    """Return the submission versions of a case, oldest first, without its `internal_answers`."""
    versions = session.execute(
        select(Submission, Case.internal_answers)
        .join(Case, Case.id == Submission.case_id)
        .where(Submission.case_id == case_id)
        .order_by(Submission.version)
    ).all()
    for sent, internal in versions:
        if internal:
            set_committed_value(sent, "form", without_internal(sent.form, internal))
    return [sent for sent, _ in versions]
