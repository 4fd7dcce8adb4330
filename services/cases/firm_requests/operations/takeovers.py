"""Operations to ask for another firm's case, and to answer such a request."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.errors import FirmNotApproved
from services.cases.contract.events.firm_requests import TakeoverRequested
from services.cases.contract.operations.firm_requests import AnswerTakeover, RequestTakeover
from services.cases.contract.readers import FIRM_WRITERS
from services.cases.contract.request_errors import (
    AlreadyRequested,
    FirmRequestNotFound,
    NoMatchingCase,
)
from services.cases.contract.types.firm_requests import FirmRequestView
from services.cases.contract.types.parties import Confirmation
from services.cases.firm_requests import rules, steps, store
from services.cases.model import Case
from services.cases.parties import transfer
from services.cases.store import firm_requests, identity
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest


def request_takeover(request: RequestTakeover, work: Work) -> FirmRequestView:
    """Ask the applicant for its case.

    The system is the actor in the case's history and audit log, whose entries would otherwise show
    the case in the caller's own activity list. Raises FirmNotApproved, TooManyTakeovers,
    NoMatchingCase, FirmCannotTakePart, AlreadyRequested, and InvalidRequest for a person's case.
    """
    actor = work.actor
    if not actor.firm_approved or identity.is_firm_stopped(
        work.session, actor.firm_id, actor.utility
    ):
        raise FirmNotApproved
    store.count_attempt(work)
    row = store.find_open_case(work, request.number.upper().replace(" ", ""))
    if row is None or not _matches(work, row, request.proof):
        raise NoMatchingCase
    work.session.refresh(row, with_for_update=True)
    if row.applicant.is_person:  # nobody could answer in the portal
        raise InvalidRequest(errors=[FieldError(field="number", code="case_without_firm")])
    case = lock_as_system(work, row)
    firm = transfer.eligible_firm(case, actor.firm_orgnr)
    if any(_blocks(each, work) for each in firm_requests.list_of_case(work, row)):
        raise AlreadyRequested
    expires_at = work.now + rules.TAKEOVER_LIFETIME
    added = steps.add(case, firm, kind="takeover", reason=request.reason, expires_at=expires_at)
    case.note("takeover_requested", {"firm": firm.name})
    case.emit(
        TakeoverRequested,
        taken_by=firm,
        asked_by=added.asked_by,
        reason=request.reason,
        expires_at=expires_at,
    )
    return firm_requests.view(work, added, row, waiting=True)


def _matches(work: Work, row: Case, proof: str) -> bool:
    case_type = GuardedCase(work, row).type
    client = case_type.client(row.form)
    return rules.knows_the_job(proof, case_type.properties(row.form), client.name if client else "")


def _blocks(earlier: FirmRequestView, work: Work) -> bool:
    """Return whether the firm's earlier request is waiting, or was declined and has not expired."""
    is_own = earlier.kind == "takeover" and earlier.firm.firm_id == work.actor.firm_id
    return is_own and earlier.state in {"waiting", "refused"} and earlier.expires_at > work.now


def answer_takeover(request: AnswerTakeover, work: Work) -> FirmRequestView:
    """Decline, or transfer the case with both firms' confirmations recorded.

    Raises FirmRequestNotFound, RoleMissing, FirmRequestSettled, and FirmCannotTakePart if the other
    firm is no longer eligible.
    """
    requested, row, waiting = store.lock(work, request.firm_request_id)
    if requested.kind != "takeover" or work.actor.firm_id != row.firm.firm_id:
        raise FirmRequestNotFound
    work.actor.ensure_role(*FIRM_WRITERS)
    steps.ensure_waiting(work, requested, waiting=waiting)
    case = LockedCase(work, row)
    if not request.consent:
        return steps.settle(case, requested, "refused", request.reason)
    firm = transfer.eligible_firm(case, requested.firm.orgnr)
    settled = steps.settle(case, requested, "granted", request.reason)
    confirmations = [
        Confirmation.model_construct(side="former", by=work.actor.name, how="portal"),
        Confirmation.model_construct(side="new", by=requested.asked_by.name, how="portal"),
    ]
    transfer.apply(case, firm, requested.reason, confirmations)
    return settled
