"""What every service can be asked."""

from __future__ import annotations

from services.chassis.messages.housekeeping import (
    CanaryRequest,
    ListParkedRequest,
    ReplayParkedRequest,
)
from services.chassis.messages.own_data import ExportMineRequest
from services.chassis.messages.trail import ListActivityRequest, ListTrailRequest


class Canary(CanaryRequest):
    """Prove that notify consumes and works."""


class ListParked(ListParkedRequest):
    """Parked events of notify."""


class ReplayParked(ReplayParkedRequest):
    """Replay one of them."""


class ExportMine(ExportMineRequest):
    """How oneself is reached, what was sent there, and what one has said of seminars."""


class ListActivity(ListActivityRequest):
    """What oneself has done, newest first."""


class ListDeeds(ListActivityRequest):
    """Deprecated name of `ListActivity`."""


class ListTrail(ListTrailRequest):
    """Notify's own trail. Refuses RoleMissing."""
