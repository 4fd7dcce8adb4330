"""Operations on a firm's requests of either kind."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.operations.firm_requests import ListFirmRequests, WithdrawFirmRequest
from services.cases.contract.readers import FIRM_WRITERS
from services.cases.contract.request_errors import FirmRequestNotFound
from services.cases.contract.types.firm_requests import FirmRequests, FirmRequestView
from services.cases.firm_requests import steps, store
from services.chassis.db.work import Work, autocommit


@autocommit
def list_firm_requests(_request: ListFirmRequests, work: Work) -> FirmRequests:
    return FirmRequests(items=store.list_of_firm(work))


def withdraw_firm_request(request: WithdrawFirmRequest, work: Work) -> FirmRequestView:
    """Withdraw a request. One for more time belongs to the case's current applicant.

    Raises FirmRequestNotFound, RoleMissing, FirmRequestSettled.
    """
    requested, row, waiting = store.lock(work, request.firm_request_id)
    is_takeover = requested.kind == "takeover"
    if work.actor.firm_id != (requested.firm_id if is_takeover else row.firm.firm_id):
        raise FirmRequestNotFound
    work.actor.ensure_role(*FIRM_WRITERS)
    steps.ensure_waiting(work, requested, waiting=waiting)
    case = lock_as_system(work, row) if is_takeover else LockedCase(work, row)
    return steps.settle(case, requested, "withdrawn")
