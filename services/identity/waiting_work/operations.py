"""Counts the work that waits in identity."""

from __future__ import annotations

from typing import get_args

from services.chassis.db import restores, waiting_work
from services.chassis.db.work import Work, autocommit
from services.chassis.messages.restores import Reviewer
from services.chassis.messages.waiting_work import WaitingWork
from services.identity.contract.operations.waiting_work import GetWaitingWork
from services.identity.store import firms, qualifications

_REGISTRAR = ["firm_registrar"]
_WAITING, _WARNED = firms.Filters("waiting"), firms.Filters("approved", warned=True)
_KINDS: waiting_work.Kinds = {
    "restores": (get_args(Reviewer), restores.select_open_tasks),
    "firms": (_REGISTRAR, lambda work: firms.select_listed(work.actor.utility, _WAITING)),
    "warned_firms": (_REGISTRAR, lambda work: firms.select_listed(work.actor.utility, _WARNED)),
    "qualifications": (_REGISTRAR, lambda work: qualifications.select_waiting(work.actor.utility)),
}


@autocommit
def get_waiting_work(_request: GetWaitingWork, work: Work) -> WaitingWork:
    return WaitingWork(counts=waiting_work.count(work, _KINDS))
