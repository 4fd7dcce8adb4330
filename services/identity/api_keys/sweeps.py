"""Periodic tasks for API keys."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.api_keys import store
from services.identity.api_keys.rules import EXPIRY_WARNING
from services.identity.contract.events.api_keys import ApiKeyExpiring


def warn_of_expiring_keys(work: Work) -> int:
    """Warn the owner once, two weeks before an API key expires; return the number of warnings."""
    expiring = store.lock_expiring(work.session, work.now, EXPIRY_WARNING)
    for key in expiring:
        key.warned_at = work.now
        event = ApiKeyExpiring(
            key_id=key.key_id, firm_id=key.firm_id or "", name=key.name, expires_at=key.expires_at
        )
        work.emit(event, utility=key.utility)
    return len(expiring)
