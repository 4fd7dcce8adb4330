"""After a restore, a gateway resends the reports that the restored database lacks."""

from __future__ import annotations

import os
from datetime import timedelta
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from deploy.backup import reports, stored_files
from gateway.emergency.restore import resend_after_restore
from gateway.emergency.spool import Copy, Spool
from services.chassis import clock
from services.chassis.objects.folder import FolderStore
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import ADDRESS, FACTS, lane_for


@pytest.mark.anyio
async def test_only_reports_forwarded_in_the_lost_period_are_resent(tmp_path: Path) -> None:
    spool, store, now = Spool(tmp_path / "spool"), FolderStore(tmp_path / "objects"), clock.now()
    lane = lane_for(spool, Bus())
    by_age = {}
    for hours in (5, 3, 1):
        reference = by_age[hours] = (await lane.take_in(FACTS, str(hours), ADDRESS)).reference
        spool.mark(reference, "handed")
        at = (now - timedelta(hours=hours)).timestamp()
        os.utime(spool.folder / f"{reference}.handed", (at, at))
    await resend_after_restore(lane, store)
    assert spool.unsettled() == []

    reports.announce_restore(store, now - timedelta(hours=4), now - timedelta(hours=2))
    await resend_after_restore(lane, store)
    assert spool.unsettled() == [by_age[3]]
    from_a_peer = Copy(f"{by_age[3]}.handed", "{}", (now - timedelta(hours=3)).timestamp())
    assert spool.add_copies([from_a_peer]) == []


def test_note_of_a_restore_is_not_backed_up(tmp_path: Path) -> None:
    store = FolderStore(tmp_path / "objects")
    reports.announce_restore(store, clock.now(), clock.now())
    assert stored_files.copy_new(store, FolderStore(tmp_path / "backup")) == {}


@pytest.mark.parametrize(("seconds", "is_resent"), [(59, True), (61, False)])
@pytest.mark.anyio
async def test_the_minute_before_the_backup_is_resent_too(tmp_path, seconds, is_resent):
    spool, store, now = Spool(tmp_path / "spool"), FolderStore(tmp_path / "objects"), clock.now()
    lane = lane_for(spool, Bus())
    reference = (await lane.take_in(FACTS, "key", ADDRESS)).reference
    spool.add_copies([Copy(f"{reference}.handed", "{}", now.timestamp() - seconds)])
    reports.announce_restore(store, now, now + timedelta(hours=1))
    with capture_logs() as logs:
        await resend_after_restore(lane, store)
    assert bool(spool.unsettled()) == is_resent
    assert any(each["event"] == "spool_resending_after_restore" for each in logs) == is_resent
