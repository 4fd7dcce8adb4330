"""The query behind the offline job list."""

from __future__ import annotations

from pydantic import Field

from services.cases.contract.types.jobs import Jobs
from services.chassis.messages import Query, firm

MAX_APPROVED = 200


class ListJobs(Query[Jobs]):
    """List the firm's open cases and drafts, and where a photo of each can be delivered."""

    access = firm()

    limit: int = Field(default=30, ge=1, le=50)
    approved: int = Field(default=0, ge=0, le=MAX_APPROVED)
    """How many approved jobs to list first, started ones at the top, in addition to `limit`."""
