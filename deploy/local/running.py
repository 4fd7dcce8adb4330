"""The lock that allows one supervisor per data folder, and functions to find and stop it."""

import contextlib
import fcntl
import json
import os
import signal
import time
from collections.abc import Iterator
from pathlib import Path

from deploy.local.failure import CannotStart
from deploy.local.paths import COMMAND, DataFolder, write_private

STOP_TIMEOUT = 90.0


@contextlib.contextmanager
def instance_lock(data: DataFolder) -> Iterator[None]:
    """Hold the data folder's lock. The kernel releases it even after a crash."""
    descriptor = os.open(data.lock, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
    try:
        if not _lock(descriptor):
            raise CannotStart(
                f"The portal is already running in {data.root}: `{COMMAND} down` stops it,"
                " DATA=<folder> starts another."
            )
        write_private(
            data.supervisor, json.dumps({"pid": os.getpid(), "born": _start_time(os.getpid())})
        )
        yield
        data.supervisor.unlink(missing_ok=True)
    finally:
        os.close(descriptor)


def running_pid(data: DataFolder) -> int | None:
    """Return the running supervisor's process id, or None. Guards against reused ids."""
    if not data.lock.exists() or not data.supervisor.exists() or not _is_held(data.lock):
        return None
    try:
        written = json.loads(data.supervisor.read_text())
    except OSError, ValueError:
        return None
    pid = int(written["pid"])
    return pid if _start_time(pid) == written["born"] else None


def running_folder(data: DataFolder) -> DataFolder:
    """Return the folder of the failover rehearsal if only that is running, otherwise `data`."""
    return data.cluster if running_pid(data) is None and running_pid(data.cluster) else data


def stop_running(data: DataFolder) -> bool:
    """Stop the instance and wait for it to exit. Return False if it was not running."""
    pid = running_pid(data)
    if pid is None:
        return False
    os.kill(pid, signal.SIGTERM)
    deadline = time.monotonic() + STOP_TIMEOUT
    while _is_held(data.lock):
        if time.monotonic() > deadline:
            raise CannotStart(
                f"The portal in {data.root} (process {pid}) did not stop in {STOP_TIMEOUT:.0f} s."
            )
        time.sleep(0.1)
    return True


def _is_held(lock: Path) -> bool:
    descriptor = os.open(lock, os.O_RDWR | os.O_CLOEXEC)
    try:
        return not _lock(descriptor)
    finally:
        os.close(descriptor)


def _lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _start_time(pid: int) -> str | None:
    """Return a process's start time in ticks since boot, which exposes a reused process id."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[19]
    except OSError:
        return None
