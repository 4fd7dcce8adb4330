"""Domain errors of the change feed."""

from __future__ import annotations

from services.chassis.messages import Refusal


class FeedCursorExpired(Refusal):
    """The feed cannot continue from the cursor without a gap.

    The changes after it were purged, or the cursor is from another feed or from after the backup
    that was restored.
    """
