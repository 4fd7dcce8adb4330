"""How the portal is doing, for people who use it: stands with every service away."""

from __future__ import annotations

from typing import Literal, get_args

from fastapi import Request

from gateway.features.administration.health import Health
from gateway.platform.last_known import LONGEST_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from gateway.ui.site_context import SiteContextCache
from services.cases.contract.types.freezes import FreezeView
from services.chassis.messages import Message
from services.notify.contract.operations.issues import ListKnownIssues
from services.notify.contract.types.issues import KnownIssue

Task = Literal["emergencies", "login", "applications", "documents", "messages"]
TASKS: tuple[Task, ...] = get_args(Task)
NEEDED: dict[Task, tuple[str, ...]] = {
    "emergencies": ("spool",),
    "login": ("identity",),
    "applications": ("identity", "cases"),
    "documents": ("identity", "documents", "objects"),
    "messages": ("notify",),
}
"""Parts of the system that each cannot do without."""


class WorkingTask(Message):
    """Something people do in the portal, and whether they can now."""

    name: Task
    works: bool


class PortalStatus(Message):
    """What works now, when it will not, and what is known to be wrong."""

    tasks: list[WorkingTask]
    freezes: list[FreezeView]
    """Running and announced."""
    issues: list[KnownIssue] | None
    """None while nobody can say."""


async def status_of(request: Request, caller: Caller) -> PortalStatus:
    """Freeze windows as last known."""
    gateway = gateway_of(request)
    parts = await Health.of(request).parts(gateway)
    site = await gateway.part(SiteContextCache).get(caller.utility)
    known = await known_issues(caller)
    return PortalStatus(
        tasks=[
            WorkingTask(name=task, works=all(parts[part] == "ok" for part in NEEDED[task]))
            for task in TASKS
        ],
        freezes=[each for each in site.notices if each.state in ("announced", "active")],
        issues=known,
    )


async def known_issues(caller: Caller) -> list[KnownIssue] | None:
    """What everybody is told of; None when nobody answers at once."""
    asked = caller.call(ListKnownIssues(utility=caller.utility))
    found = await or_none(asked, within=LONGEST_WAIT)
    return found.items if found else None
