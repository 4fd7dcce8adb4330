"""A freeze window (nedetid) that is being changed, and what is published of it."""

from __future__ import annotations

from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.domain.freezes import state_at
from services.cases.model import FreezeWindow
from services.cases.store import freezes
from services.chassis.db.work import Work


def lock_open(work: Work, freeze_id: str, action: str) -> FreezeWindow:
    """One that is neither over nor cancelled. Raises FreezeNotFound, ActionNotOpen."""
    window = freezes.lock(work.session, work.actor.utility, freeze_id)
    state = state_at(window, work.now)
    if state in {"ended", "cancelled"}:
        raise ActionNotOpen(action=action, status=state, reason="status")
    return window


def publish_state(work: Work, window: FreezeWindow) -> None:
    """Publish how the window stands now, and remember that it was."""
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
