"""Client for the supervisor's control socket: query, stop, start or kill processes in tests."""

import json
import os
import socket
from pathlib import Path
from typing import Any

from deploy.local.paths import DataFolder
from deploy.local.supervisor import READY_TIMEOUT, ChildStatus

RESPONSE_TIMEOUT = 60.0


class Refused(Exception):
    """The supervisor rejected a control command; the message gives the reason."""


class Control:
    """Control client for the supervisor of the instance in `data_dir`.

    Each call opens a connection and sends one request.
    """

    def __init__(self, data_dir: str | Path) -> None:
        self._data = DataFolder.at(data_dir)

    def status(self) -> list[ChildStatus]:
        """Return the status of every process in start order, including the servers."""
        return [ChildStatus(**row) for row in self._request("status")["children"]]

    def pid(self, name: str) -> int | None:
        """Return the id of the named process, or None while it is down."""
        return next((child.pid for child in self.status() if child.name == name), None)

    def stop(self, name: str) -> None:
        """Stop a process gracefully and wait for its exit. It stays down until `start`."""
        self._request("stop", name=name)

    def start(self, name: str, environment: dict[str, str] | None = None) -> None:
        """Start a stopped process, without waiting until it is ready.

        `environment` holds extra variables, which are dropped at the next restart.
        """
        self._request("start", name=name, environment=environment or {})

    def kill(self, name: str, *, restart: bool = True) -> None:
        """Send SIGKILL to simulate a crash and wait for the exit.

        The supervisor restarts the process; without `restart`, it stays down until `start`.
        """
        self._request("kill", name=name, restart=restart)

    def cut(self, name: str) -> None:
        """Drop all packets between a node of the cluster and the other nodes, until `heal`."""
        self._request("cut", name=name)

    def heal(self, name: str) -> None:
        """End the partition of a node."""
        self._request("heal", name=name)

    def wait_ready(self, name: str, within: float = READY_TIMEOUT) -> None:
        """Wait until the readiness probe succeeds. Raises Refused after `within` seconds."""
        self._request("wait_ready", name=name, within=within)

    def _request(self, command: str, **details: Any) -> dict[str, Any]:
        with open_socket(self._data) as connection:
            connection.settimeout(RESPONSE_TIMEOUT + details.get("within", 0.0))
            connection.sendall(json.dumps({"command": command, **details}).encode() + b"\n")
            with connection.makefile("rb") as answers:
                line = answers.readline()
        answer: dict[str, Any] = (
            json.loads(line) if line else {"refused": "the supervisor closed the connection"}
        )
        if "refused" in answer:
            raise Refused(str(answer["refused"]))
        return answer


def short_path(data: DataFolder) -> tuple[int, str]:
    """Return a file descriptor and a path to the control socket within the 107-byte limit.

    The path is valid only while the descriptor is open. The caller must close it.
    """
    folder = os.open(data.root, os.O_PATH | os.O_DIRECTORY | os.O_CLOEXEC)
    return folder, f"/proc/self/fd/{folder}/{data.control.name}"


def open_socket(data: DataFolder) -> socket.socket:
    """Connect to the supervisor. Raises ConnectionError if none is running."""
    connection = socket.socket(socket.AF_UNIX)
    try:
        folder, path = short_path(data)
        try:
            connection.connect(path)
        finally:
            os.close(folder)
    except OSError as failure:
        connection.close()
        raise ConnectionError(f"nothing is running in {data.root}") from failure
    return connection
