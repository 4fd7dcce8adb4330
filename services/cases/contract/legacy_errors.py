"""Errors about importing cases from a legacy system."""

from __future__ import annotations

from services.chassis.messages import Refusal


class UnreadableLegacyFile(Refusal):
    """The import file is not a readable table of cases; facts: `why`, and the `missing` columns."""

    kind = "invalid"


class LegacyRowNotFound(Refusal):
    """No staged import row has that number."""

    kind = "not_found"
