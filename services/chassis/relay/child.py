"""The relay as a child process of its service, which saves a small site four containers."""

from __future__ import annotations

import os
import subprocess
import sys
import threading

from services.chassis.logging import logger

log = logger(__name__)
RESTART_SECONDS = 1.0


class RelayChild:
    """Starts a service's relay, and starts it again whenever it ends, until `stop`."""

    def __init__(self, service: str) -> None:
        self._command = [sys.executable, "-m", "services.chassis.relay", service]
        self._stopping = threading.Event()
        self._process = self._start()
        threading.Thread(target=self._supervise, daemon=True).start()

    def _start(self) -> subprocess.Popen[bytes]:
        environment = os.environ | {"METRICS_PORT": "0"}  # the service has the port
        return subprocess.Popen(self._command, env=environment)

    def _supervise(self) -> None:
        while not self._stopping.wait(RESTART_SECONDS):
            if (status := self._process.poll()) is not None:
                log.error("relay_ended", status=status)
                self._process = self._start()

    def stop(self) -> None:
        """End the relay. Events that it has not published remain in the outbox."""
        self._stopping.set()
        self._process.terminate()
        self._process.wait()
