"""Request for reading the audit log."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Nothing, OneLine, firm, staff
from services.chassis.messages.trail import FollowAuditLogRequest, ListTrailRequest

TrailOf = Literal["identity", "cases", "documents", "notify"]
"""The name of a service whose audit log can be searched."""


class ListTrail(ListTrailRequest):
    """List the identity service's audit log for the utility (auditor, administrator).

    Every audit log search is sent here first, so that the search itself is recorded. The result is
    empty if `service` names another service.
    """

    service: TrailOf | None = None
    """The service whose audit log is being searched; None means all."""


class FollowAuditLog(FollowAuditLogRequest):
    """Follow the identity service's audit log."""


class RecordExport(Command[Nothing]):
    """Record in the audit log that the caller is downloading a list."""

    access = firm(scope="cases:read") | staff(scope="fees:read", indirect_scopes=("meters:manage",))

    file: Annotated[str, Field(max_length=300), OneLine]
