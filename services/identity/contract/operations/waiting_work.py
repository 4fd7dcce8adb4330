"""The identity service's part of the staff's start page."""

from __future__ import annotations

from services.chassis.messages import Query
from services.chassis.messages.access import staff
from services.chassis.messages.waiting_work import WaitingWork


class GetWaitingWork(Query[WaitingWork]):
    """Count the firms, qualifications and restores that wait for the caller's roles."""

    access = staff("firm_registrar", "administrator", "archivist", "duty_officer")
