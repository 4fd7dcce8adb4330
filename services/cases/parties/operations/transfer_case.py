"""Transfer of a case to another firm by the utility (endring av foretak på en sak)."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.operations.parties import TransferCase
from services.cases.contract.types.case import CaseView
from services.cases.domain.statuses import ENDED
from services.cases.parties import transfer
from services.chassis.db.work import Work


def transfer_case(request: TransferCase, work: Work) -> CaseView:
    """Transfer a case, with both firms' confirmation or by a new application, per utility rules.

    Raises CaseNotFound, ActionNotOpen, FirmCannotTakePart, ConfirmationMissing.
    """
    case = LockedCase.load(work, request.case_id)
    if case.row.status in ENDED:
        raise ActionNotOpen(action="transfer_case", status=case.row.status, reason="status")
    firm = transfer.eligible_firm(case, request.orgnr)
    transfer.apply(
        case, firm, request.reason, request.confirmations, former_pays=request.former_pays_orders
    )
    return case.view()
