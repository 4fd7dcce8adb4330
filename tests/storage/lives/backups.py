"""A backup of the in-process portal, and its restore with the real comparison."""

from __future__ import annotations

from contextlib import ExitStack, closing
from datetime import timedelta

import psycopg2

from deploy.backup import replaced
from services.chassis import clock
from services.chassis.transport.topology import SERVICES
from tests.support.prepared_data import RESTORE, SAVE


class Backup:
    """A copy of every table."""

    def __init__(self, town):
        self.town, self.portal = town, town.portal
        town.settle()
        for service in SERVICES:
            save = SAVE.replace("prepared.", "backup.")
            self.portal.sql(
                service, f"DROP SCHEMA IF EXISTS backup CASCADE; CREATE SCHEMA backup; {save}"
            )
        self.at = clock.now()

    def wait(self, minutes):
        self.portal.set_clock(clock.now() + timedelta(minutes=minutes))

    def restore(self, readable=SERVICES, start=SERVICES):
        """Return whether the newer databases were complete. `start` names the services to start."""
        self.town.settle()
        with ExitStack() as stack:
            newer = {x: stack.enter_context(self._connect(x)) for x in readable}
            for connection in newer.values():  # a snapshot retains what the restore replaces
                connection.set_session(isolation_level="REPEATABLE READ")
                connection.cursor().execute("SELECT 1")
            back = RESTORE.replace("prepared.", "backup.")
            for service in SERVICES:
                self.portal.sql(service, f"SET LOCAL session_replication_role = replica; {back}")
            restored = {x: stack.enter_context(self._connect(x)) for x in SERVICES}
            is_complete = replaced.save(restored, newer, self.at, clock.now())
            for connection in restored.values():
                connection.commit()
        self.portal.restart()
        self.start(start)
        return is_complete

    def start(self, services):
        for service in services:
            self.portal.start_service(service)
        for service in services:
            self.portal.deliver(service)

    def _connect(self, service):
        url = self.portal.owner(service).url.set(drivername="postgresql")
        return closing(psycopg2.connect(url.render_as_string(hide_password=False)))

    def drop(self):
        for service in SERVICES:
            self.portal.sql(service, "DROP SCHEMA backup CASCADE")
