"""RPC operations for submitting and reviewing a firm's qualifications."""

from __future__ import annotations

from services.chassis import clock, ids
from services.chassis.db.work import Work, autocommit
from services.chassis.messages import Nothing
from services.identity.catalogue.trades import qualification_type, title_of
from services.identity.contract.errors import QualificationNotOpen
from services.identity.contract.events.qualifications import (
    QualificationDecided,
    QualificationDeleted,
    QualificationStated,
)
from services.identity.contract.operations.qualifications import (
    DropQualification,
    GetApplicant,
    ListQualifications,
    RefuseQualification,
    StateQualification,
    VerifyQualification,
)
from services.identity.contract.types.qualifications import (
    Applicant,
    Qualifications,
    QualificationState,
    QualificationView,
)
from services.identity.firms.firm_record import FirmRecord
from services.identity.firms.rules import is_valid, validate_qualification
from services.identity.model.firms import FirmAtUtility, Qualification
from services.identity.people.views import qualification_event
from services.identity.store import firms, qualifications


def list_qualifications(request: ListQualifications, work: Work) -> Qualifications:
    """List the caller's firm's qualifications or, for staff, one firm's or all pending ones.

    Raises FirmNotFound.
    """
    actor = work.actor
    if actor.audience == "contractor":
        FirmRecord.own(work)
        rows = qualifications.for_firm(work.session, actor.firm_id, actor.utility)
    elif request.firm_id:
        firms.get(work.session, request.firm_id, actor.utility)
        rows = qualifications.for_firm(work.session, request.firm_id, actor.utility)
    else:
        rows = qualifications.waiting(work.session, actor.utility)
    return Qualifications(items=[_view(row, firm) for row, firm in rows])


@autocommit
def get_applicant(_request: GetApplicant, work: Work) -> Applicant:
    """Return the caller's mobile number and the firm's certificates, verified or not yet."""
    return qualifications.get_applicant(work.session, work.actor, clock.today())


def state_qualification(request: StateQualification, work: Work) -> QualificationView:
    """Submit a qualification, which has no effect until a registrar verifies it.

    Raises FirmNotFound, InvalidRequest for an invalid type, holder or date.
    """
    known = FirmRecord.own(work).known
    kind = qualification_type(request.type)
    validate_qualification(
        kind, request.holder, request.issued_on, request.expires_on, clock.today()
    )
    row = Qualification(
        qualification_id=ids.new_id(),
        firm_id=known.firm_id,
        utility=known.utility,
        state="waiting",
        reason="",
        stated_at=work.now,
        **request.model_dump(),
    )
    work.session.add(row)
    work.emit(qualification_event(QualificationStated, row, known), utility=known.utility)
    return _view(row, known)


def drop_qualification(request: DropQualification, work: Work) -> Nothing:
    """Delete one of the firm's qualifications. Cases already submitted are unaffected.

    Raises FirmNotFound, QualificationNotFound.
    """
    known = FirmRecord.own(work).known
    row, _ = qualifications.lock(
        work.session, request.qualification_id, known.utility, known.firm_id
    )
    work.emit(qualification_event(QualificationDeleted, row, known), utility=known.utility)
    work.session.delete(row)
    return Nothing()


def verify_qualification(request: VerifyQualification, work: Work) -> QualificationView:
    """Mark a qualification as verified and notify the firm.

    Raises QualificationNotFound, QualificationNotOpen.
    """
    return _decide(work, request.qualification_id, "verified")


def refuse_qualification(request: RefuseQualification, work: Work) -> QualificationView:
    """Refuse a qualification and send the firm the reason. The firm may submit another.

    Raises QualificationNotFound, QualificationNotOpen.
    """
    return _decide(work, request.qualification_id, "refused", request.reason)


def _decide(
    work: Work, qualification_id: str, state: QualificationState, reason: str = ""
) -> QualificationView:
    row, firm = qualifications.lock(work.session, qualification_id, work.actor.utility)
    if row.state != "waiting":
        raise QualificationNotOpen(state=row.state)
    row.state, row.reason = state, reason
    row.decided_at, row.decided_by = work.now, work.actor.user_id
    decided = qualification_event(QualificationDecided, row, firm, state=state, reason=reason)
    work.emit(decided, utility=row.utility)
    return _view(row, firm)


def _view(row: Qualification, firm: FirmAtUtility) -> QualificationView:
    """Build the view of a qualification, with its validity as of today."""
    return QualificationView(
        qualification_id=row.qualification_id,
        firm_id=row.firm_id,
        firm_name=firm.name,
        type=row.type,
        title=title_of(row.type),
        number=row.number,
        holder=row.holder,
        issued_on=row.issued_on,
        expires_on=row.expires_on,
        document_id=row.document_id,
        state=row.state,
        reason=row.reason,
        valid=is_valid(row.state, row.expires_on, clock.today()),
        stated_at=row.stated_at,
    )
