"""The notify service's part of the staff's start page."""

from __future__ import annotations

from services.chassis.messages import Query
from services.chassis.messages.access import staff
from services.chassis.messages.waiting_work import WaitingWork
from services.notify.contract.roles import NOTICE_AUTHORS
from services.notify.contract.types.on_call import OnCallNow


class WaitingWorkOnCall(WaitingWork):
    """With its items, a duty officer or administrator also gets who is on call."""

    on_call: OnCallNow | None = None


class GetWaitingWork(Query[WaitingWorkOnCall]):
    """Count the incidents, notices and content that wait for the caller's roles."""

    access = staff(*NOTICE_AUTHORS, "editor")

    with_items: bool = False
