"""Operations for exempting urgent work from a freeze window."""

from __future__ import annotations

from services.cases.contract.errors import BadInterval, CaseNotFound
from services.cases.contract.events.exemptions import ExemptionGranted, ExemptionRevoked
from services.cases.contract.operations.exemptions import GrantExemption, RevokeExemption
from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.parties import FirmRef
from services.cases.freezes.window import lock_open
from services.cases.model import Case, FreezeExemption
from services.cases.store import cases, exemptions, identity
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest, Nothing


def grant_exemption(request: GrantExemption, work: Work) -> ExemptionView:
    """Exempt one firm or one case from a freeze until a given time, and notify the firm.

    Raises FreezeNotFound, ActionNotOpen, BadInterval, InvalidRequest, FirmCannotTakePart,
    CaseNotFound.
    """
    window = lock_open(work, request.freeze_id, "grant_exemption")
    ends_at = request.ends_at or window.ends_at
    if not max(work.now, window.starts_at) < ends_at <= window.ends_at:
        raise BadInterval
    firm, case = _resolve_subject(work, request)
    exemption = FreezeExemption(
        id=new_id(),
        freeze_id=window.id,
        utility=window.utility,
        firm_id=firm.firm_id,
        firm_name=firm.name,
        firm_orgnr=firm.orgnr,
        case_id=case.id if case else None,
        case_number=case.number if case else None,
        reason=request.reason,
        ends_at=ends_at,
        granted_by_id=work.actor.user_id,
        granted_by_name=work.actor.name,
        granted_at=work.now,
    )
    work.session.add(exemption)
    work.emit(
        ExemptionGranted(
            exemption_id=exemption.id,
            freeze_id=window.id,
            firm_id=exemption.firm_id,
            firm=exemption.firm,
            case=exemption.case,
            reason=exemption.reason,
            ends_at=exemption.ends_at,
        )
    )
    return exemption.view()


def _resolve_subject(work: Work, request: GrantExemption) -> tuple[FirmRef, Case | None]:
    """Return the firm and, if given, the case to exempt; the request must name exactly one."""
    named = [each for each in (request.orgnr, request.case_id, request.number) if each]
    if len(named) != 1:
        raise InvalidRequest(errors=[FieldError(field="orgnr", code="one_of_firm_and_case")])
    if request.orgnr:
        firm = identity.get_approved_firm(work.session, work.actor.utility, request.orgnr)
        return firm.ref, None
    case = (
        cases.find(work, request.case_id)
        if request.case_id
        else cases.find_by_number(work, request.number or "")
    )
    if case is None:
        raise CaseNotFound
    return case.firm, case


def revoke_exemption(request: RevokeExemption, work: Work) -> Nothing:
    exemption = exemptions.lock(work, request.exemption_id)
    exemption.revoked_at = work.now
    work.emit(
        ExemptionRevoked(
            exemption_id=exemption.id,
            freeze_id=exemption.freeze_id,
            firm_id=exemption.firm_id,
        )
    )
    return Nothing()
