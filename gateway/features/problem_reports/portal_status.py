"""Builds the user-facing portal status, which works even when every service is down."""

from __future__ import annotations

from typing import Literal, get_args

from fastapi import Request

from gateway.features.administration.health import Health
from gateway.platform.last_known import MAX_WAIT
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
"""The components that each user task depends on."""


class WorkingTask(Message):
    """A user task in the portal and whether it currently works."""

    name: Task
    works: bool


class PortalStatus(Message):
    """The portal's status: working tasks, planned downtime and known issues."""

    tasks: list[WorkingTask]
    freezes: list[FreezeView]
    """Active and announced freeze windows."""
    issues: list[KnownIssue] | None
    """Known issues, or null if they cannot be fetched."""


async def status_of(request: Request, caller: Caller) -> PortalStatus:
    """Return the portal's status. Freeze windows come from the cache."""
    gateway = gateway_of(request)
    parts = await Health.of(request).parts(gateway)
    site = await gateway.part(SiteContextCache).get(caller.utility)
    known = await known_issues(caller)
    has_duty_centre = "duty_centre" not in gateway.portals.modules_off(caller.utility)
    return PortalStatus(
        tasks=[
            WorkingTask(name=task, works=all(parts[part] == "ok" for part in NEEDED[task]))
            for task in TASKS
            if task != "emergencies" or has_duty_centre
        ],
        freezes=[each for each in site.notices if each.state in ("announced", "active")],
        issues=known,
    )


async def known_issues(caller: Caller) -> list[KnownIssue] | None:
    """Return the published known issues, or None if the service does not respond promptly."""
    requested = caller.call(ListKnownIssues(utility=caller.utility))
    found = await or_none(requested, within=MAX_WAIT)
    return found.items if found else None
