"""`python -m services.chassis.db.await_schema cases`: wait until a database has been migrated.

Kubernetes runs this before a service starts, because its migration job starts at the same time. It
needs only the service's own role.
"""

from __future__ import annotations

import signal
import sys
import time

import psycopg2

from services.chassis.db.migrate import applied, heads
from services.chassis.logging import logger, set_up
from services.chassis.settings import settings

log = logger(__name__)
RETRY_SECONDS = 2.0


def obstacle(service: str, url: str) -> str | None:
    """Return why the service cannot start on this database, or None if it can.

    A newer schema is accepted: pods of the previous release may restart during an upgrade.
    """
    try:
        revisions = applied(url)
    except psycopg2.Error as error:
        return " ".join(str(error).split())
    by_branch = {_branch(revision): revision for revision in revisions}
    missing = sorted(head for head in heads(service) if by_branch.get(_branch(head), "") < head)
    return f"not yet migrated to {', '.join(missing)}" if missing else None


def _branch(revision: str) -> str:
    return revision.partition("_")[0]


def main(service: str) -> None:
    """Return when the service can start, logging each new reason to wait."""
    set_up(service)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # process 1 has no default handler
    logged = None
    while reason := obstacle(service, settings().database_url):
        if reason != logged:
            log.warning("waiting_for_database", reason=reason)
            logged = reason
        time.sleep(RETRY_SECONDS)


if __name__ == "__main__":
    main(sys.argv[1])
