"""A relay that runs inside its service has no readiness probe, so it must end when it hangs."""

import os
import subprocess
import sys

HUNG = """
import time
from services.chassis.relay import __main__ as main, relay
relay.STALE_SECONDS = main.WATCHDOG_SECONDS = 0.05
relay.Relay.run = lambda _self: time.sleep(20)
main.main("cases")
"""


def test_a_hung_relay_ends_so_that_its_service_restarts_it():
    settings = {
        "RUN_RELAY": "true",
        "METRICS_PORT": "0",
        "DATABASE_URL": "postgresql+psycopg2://nobody@127.0.0.1:1/none",
    }
    done = subprocess.run(
        [sys.executable, "-c", HUNG], env=os.environ | settings, capture_output=True, check=False
    )

    assert (done.returncode, b"relay_stalled" in done.stdout + done.stderr) == (1, True)
