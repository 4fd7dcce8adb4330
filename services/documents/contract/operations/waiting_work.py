"""The documents service's part of the staff's start page."""

from __future__ import annotations

from services.chassis.messages import Query
from services.chassis.messages.access import staff
from services.chassis.messages.waiting_work import WaitingWork
from services.documents.contract.operations.posting import POSTING_ROLES


class GetWaitingWork(Query[WaitingWork]):
    """Count the letters, requests and entries that wait for the caller's roles."""

    access = staff(*POSTING_ROLES, "administrator")
