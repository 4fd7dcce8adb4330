"""The cases service's part of the staff's start page."""

from __future__ import annotations

from services.cases.contract.readers import OPINION_GIVERS
from services.chassis.messages import Query
from services.chassis.messages.access import staff
from services.chassis.messages.waiting_work import WaitingWork


class GetWaitingWork(Query[WaitingWork]):
    """Count the casework and orders that wait for the caller's roles."""

    access = staff(*OPINION_GIVERS)

    with_items: bool = False
