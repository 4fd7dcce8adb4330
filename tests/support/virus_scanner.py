"""A private ClamAV daemon that tests can stop and load with new signatures."""

from __future__ import annotations

import shutil
import socket
import subprocess
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from deploy.clamav.signatures import KNOWN, signature_base
from deploy.local.clamav_server import ClamavServer
from deploy.local.logs import Console
from deploy.local.paths import TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from tests.support.waiting import until


class VirusScanner:
    """A ClamAV daemon. Call `start` to run it and `close` to stop it and delete its files."""

    def __init__(self) -> None:
        self._folder = Path(tempfile.mkdtemp(prefix="scanner-"))
        self._folder.chmod(TRAVERSABLE_MODE)
        port = assign(["clamav"], {}, ())["clamav"]
        self._server = ClamavServer(DataFolder(self._folder), port, Console(silent=True))
        self._process: subprocess.Popen[bytes] | None = None
        self._version = 1
        self.address = f"127.0.0.1:{port}"

    def start(self, settings: str = "", signatures: bytes | None = b"") -> None:
        """Start with the test signatures, another `daily.cud`, or none if `signatures` is None.

        `settings` replace lines of `clamd.conf`.
        """
        self.stop()
        self._server.write_settings()
        if signatures is None:
            (self._server.home.path / "signatures" / "daily.cud").unlink()
        elif signatures:
            self._server.home.write("signatures/daily.cud", signatures)
        if settings:
            names = {line.split()[0] for line in settings.splitlines()}
            path = self._server.home.path / "clamd.conf"
            kept = [line for line in path.read_text().splitlines() if line.split()[0] not in names]
            self._server.home.write("clamd.conf", "\n".join([*kept, settings, ""]))
        launch = self._server.launch()
        self._process = subprocess.Popen(
            ["setpriv", "--pdeathsig", "SIGKILL", "--", *launch.command],
            cwd=launch.folder,
            env=launch.environment,
            user=launch.user,
            group=launch.user,
            extra_groups=[] if launch.user else None,
            stdout=subprocess.DEVNULL,
        )
        until(self._knows, what="the virus scanner")

    def learn(self, new: Mapping[str, bytes]) -> None:
        """Add signatures for these contents and reload, simulating a signature update."""
        self._version += 1
        self._server.home.write(
            "signatures/daily.cud", signature_base({**KNOWN, **new}, self._version)
        )
        self._request(b"RELOAD")
        until(lambda: f"/{self._version}/" in self._knows(), what="the new signatures")

    def stop(self) -> None:
        """Kill the daemon, simulating a crash."""
        if self._process is not None:
            self._process.kill()
            self._process.wait()
            self._process = None

    def close(self) -> None:
        """Stop the daemon and delete its files."""
        self.stop()
        shutil.rmtree(self._folder)

    def _knows(self) -> str:
        with suppress(OSError):
            return self._request(b"VERSION")
        return ""

    def _request(self, command: bytes) -> str:
        host, port = self.address.split(":")
        with socket.create_connection((host, int(port)), 5) as connection:
            connection.sendall(b"z" + command + b"\0")
            return connection.recv(200).decode()
