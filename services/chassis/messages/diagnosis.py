"""The report that `entreprenorportalen doctor` stores and the readiness page shows."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.i18n import Language
from services.chassis.messages.wire import Message

CheckState = Literal["failed", "warning", "ok", "skipped"]
"""The outcome of a check, ordered from worst to best."""


class CheckResult(Message):
    """The result of one check. Texts are by language; `advice` gives the problem and the fix."""

    name: str
    state: CheckState
    title: dict[Language, str]
    advice: list[dict[Language, str]]


class Diagnosis(Message):
    """The results of one run of `entreprenorportalen doctor`."""

    checked_at: datetime
    checks: list[CheckResult]
