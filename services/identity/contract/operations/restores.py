"""Requests about restores of a backup."""

from __future__ import annotations

from services.chassis.messages import Command, Nothing, Query
from services.chassis.messages.restores import ListFindingsRequest, Reviewer
from services.identity.contract.types.restores import Restores


class ListRestores(Query[Restores]):
    """List the restores, with their tasks."""

    access = ListFindingsRequest.access


class ReviewRestore(Command[Nothing]):
    """Mark a role's review of a restore as done. An administrator can do that for any role.

    Raises RoleMissing, and NothingChanged if no such review is open.
    """

    access = ListFindingsRequest.access

    restore_id: str
    role: Reviewer


class ListFindings(ListFindingsRequest):
    """List the identity service's findings."""
