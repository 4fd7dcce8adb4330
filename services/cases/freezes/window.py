"""Locking a freeze window (nedetid) and publishing its state."""

from __future__ import annotations

from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.domain.freezes import state_at
from services.cases.model import FreezeWindow
from services.cases.store import freezes
from services.chassis.db.work import Work


def lock_open(work: Work, freeze_id: str, action: str) -> FreezeWindow:
    """Lock a freeze window that is not ended or cancelled. Raises FreezeNotFound, ActionNotOpen."""
    window = freezes.lock(work.session, work.actor.utility, freeze_id)
    state = state_at(window, work.now)
    if state in {"ended", "cancelled"}:
        raise ActionNotOpen(action=action, status=state, reason="status")
    return window


def publish_state(work: Work, window: FreezeWindow) -> None:
    """Publish the freeze window's current state and record it as published."""
    window.revision += 1
    window.published_state = state_at(window, work.now)
    work.emit(
        FreezeChanged(
            freeze_id=window.id,
            revision=window.revision,
            starts_at=window.starts_at,
            ends_at=window.ends_at,
            blocks=window.blocks,
            reason=window.reason,
            state=window.published_state,
        ),
        utility=window.utility,
    )
