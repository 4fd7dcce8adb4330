"""A lifeline that outlives a database restore accepts the restored roster."""

from __future__ import annotations

from pathlib import Path
from urllib.parse import urlsplit

from deploy.backup.databases import republish_rosters
from deploy.local.description import Description
from deploy.postgres.server import Server
from services.chassis import clock
from services.chassis.db.transaction import begin
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.lifeline.on_call import OnCallList
from services.notify.on_call.sweeps import announce_coming_shifts
from tests.storage.notify.driver import SYSTEM, UTILITY, Driver
from tests.storage.notify.duty_roster import ADA, roster

__all__ = ["roster"]


def test_restored_roster_replaces_a_later_revision(
    roster: Driver, database: str, database_server: Description, tmp_path: Path
) -> None:
    lifeline = OnCallList(tmp_path, ())
    lifeline.update(OnCallChanged(utility_id=UTILITY, revision=5000, phones=["+4799900099"]))
    republish_rosters(Server.at(database_server.superuser_url), urlsplit(database).path[1:])
    with begin(SYSTEM) as work:
        assert announce_coming_shifts(work) == 1
    lifeline.update(OnCallChanged.model_validate(roster.emitted("on_call_changed")[-1]))
    assert lifeline.phones(UTILITY, clock.now())[0] == ADA
