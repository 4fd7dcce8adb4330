"""Events about changes to the firm that owns a case."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.parties import FirmRef


class FirmReplaced(CaseEvent):
    """The case's firm was replaced by `firm`, as after a merger."""

    before: FirmRef
    why: Literal["merged", "renamed"]
    """Cause of the replacement; only earlier releases published `renamed`."""
