"""Reconciles the spool with a database restore that had no access to the spool folder."""

from __future__ import annotations

import asyncio
import json
from datetime import datetime, timedelta

from anyio import to_thread

from gateway.emergency.lane import EmergencyLane
from services.chassis.logging import logger
from services.chassis.objects import LAST_RESTORE, NoSuchObject, ObjectStore, StoreFailed

log = logger(__name__)
RETRY_SECONDS = 10.0
CLOCK_SKEW = timedelta(minutes=1)


async def resend_after_restore(lane: EmergencyLane, objects: ObjectStore) -> None:
    """Forward again what notify received between the restored backup and the restore.

    A restore needs the portal stopped, so one check at start-up is enough. It is idempotent, and is
    retried until the object store answers.
    """
    while True:
        try:
            lost = await to_thread.run_sync(_lost_period, objects, abandon_on_cancel=True)
            if lost and (count := await asyncio.to_thread(lane.spool.revoke_receipts, *lost)):
                log.warning("spool_resending_after_restore", markers=count)
                lane.drain.scan_soon()
        except (StoreFailed, OSError) as problem:
            log.warning("last_restore_not_checked", problem=type(problem).__name__)
            await asyncio.sleep(RETRY_SECONDS)
        else:
            return


def _lost_period(objects: ObjectStore) -> tuple[datetime, datetime] | None:
    try:
        note = json.loads(b"".join(objects.get(LAST_RESTORE)))
        start, end = (datetime.fromisoformat(note[name]) for name in ("backup_at", "at"))
    except NoSuchObject:
        return None
    except ValueError, KeyError, TypeError:
        log.error("last_restore_unreadable")
        return None
    return start - CLOCK_SKEW, end
