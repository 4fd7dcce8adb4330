"""Loading of a case for one of its applicant's actions, which staff may register."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.catalogue.registered_answers import (
    CLIENT_ADDRESS,
    CLIENT_NAME,
    client_answers_of,
)
from services.cases.contract.types.moves import ApplicantRequest
from services.cases.domain.deadlines import local_day
from services.cases.store import documents
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, RoleMissing


def load(work: Work, request: ApplicantRequest) -> LockedCase:
    """Lock the case. For staff, its next steps are the applicant's, as of the day of receipt.

    Raises CaseNotFound, RoleMissing, DocumentNotReady, and InvalidRequest for a day of receipt that
    is missing, in the future or before the case.
    """
    case, registered = LockedCase.load(work, request.case_id), request.registered
    if case.by_firm:
        if registered:
            raise RoleMissing
        return case
    if registered is None:
        raise InvalidRequest(errors=[FieldError(field="registered.received_on", code="missing")])
    if registered.received_on > local_day(work.now):
        raise _refused("received_ahead", local_day(work.now))
    case.registered = registered
    ensure_received_after(case, case.row.submitted_at, "received_before_case")
    documents.mark_submitted(work, case.row.id, registered.document_ids)
    return case


def ensure_received_after(case: LockedCase, earliest: datetime | None, code: str) -> None:
    """Raise InvalidRequest with `code` if what staff register came before the day of `earliest`."""
    if case.registered and earliest and case.registered.received_on < local_day(earliest):
        raise _refused(code, local_day(earliest))


def follow_client(case: LockedCase, form: dict[str, Any]) -> None:
    """Apply a reply's corrected client to the person who applied, if that is who it names.

    Call it before the form is stored. Raises InvalidRequest if staff must say whether it is.
    """
    person, before = case.row.addressee, case.row.form
    following = client_answers_of(case.type, before, person) if person else set()
    if not (person and following and case.registered):
        return
    form, before = case.type.roles.read(form), case.type.roles.read(before)
    is_same = form.get(CLIENT_NAME) == person.name or case.registered.corrects_applicant
    if is_same is None:
        facts = {"name": person.name}
        field = "registered.corrects_applicant"
        raise InvalidRequest(errors=[FieldError(field=field, code="same_person", facts=facts)])
    changed = {
        detail: form[name]
        for detail, name in (("name", CLIENT_NAME), ("address", CLIENT_ADDRESS))
        if is_same and form.get(name) and form[name] != before.get(name)
    }
    case.row.addressee = person.model_copy(update=changed)


def _refused(code: str, day: date) -> InvalidRequest:
    facts = {"day": f"{day:%d.%m.%Y}"}
    return InvalidRequest(
        errors=[FieldError(field="registered.received_on", code=code, facts=facts)]
    )
