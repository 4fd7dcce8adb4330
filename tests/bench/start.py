"""Benchmark the warm start time of `make up` and the total memory of all processes."""

from __future__ import annotations

import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from deploy.local.description import Description
from deploy.local.paths import TRAVERSABLE_MODE, DataFolder
from deploy.local.ports import assign
from deploy.local.server_folders import remove_moved
from tests.bench.processor_time import descendants
from tests.bench.report import Result
from tests.support.waiting import until

STARTS = 3
READY_SECONDS, MEMORY_MB = 15.0, 1200.0
LONGEST_START_SECONDS = 180.0


def proportional_set(pid: int) -> float:
    """PSS of one process in MB: shared pages are divided among those that share them."""
    try:
        rollup = Path(f"/proc/{pid}/smaps_rollup").read_text()
    except FileNotFoundError, ProcessLookupError, PermissionError:
        return 0.0  # exited, or a file parser (15 MB) that only root may inspect
    kilobytes = next(line.split()[1] for line in rollup.splitlines() if line.startswith("Pss:"))
    return int(kilobytes) / 1024


def memory_by_process(testbed: Description) -> dict[str, float]:
    """Return the PSS in MB by process name, including child processes."""
    return {
        child.name: sum(proportional_set(pid) for pid in descendants(child.pid))
        for child in testbed.control.status()
        if child.pid
    }


def one_start(data: DataFolder, ports: dict[str, int]) -> float:
    """Start and stop an instance; return the seconds it took to become ready."""
    started = time.perf_counter()
    supervisor = subprocess.Popen(
        [sys.executable, "-m", "deploy.local", "up", "--silent"],
        env={
            **os.environ,
            "DATA": str(data.root),
            "DEMO": "small",
            "PORT": str(ports["port"]),
            "SANDBOX_PORT": str(ports["sandbox"]),
        },
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        until(data.ready.exists, within=LONGEST_START_SECONDS, what="ready")
        return time.perf_counter() - started
    finally:
        supervisor.terminate()
        supervisor.wait()


def measure(testbed: Description) -> list[Result]:
    """Time warm starts of a separate instance, and measure the running one's memory."""
    with tempfile.TemporaryDirectory(prefix="entreprenorportalen-bench-") as folder:
        Path(folder).chmod(TRAVERSABLE_MODE)
        data, ports = DataFolder(Path(folder)), assign(("port", "sandbox"), {}, ())
        cold, *starts = [one_start(data, ports) for _ in range(STARTS + 1)]
        remove_moved(data)
    memory = memory_by_process(testbed)
    total = sum(memory.values())
    return [
        Result(
            "warm start to ready",
            f"<= {READY_SECONDS:.0f} s",
            f"median {statistics.median(starts):.1f} s",
            statistics.median(starts) <= READY_SECONDS,
            {"warm": starts, "cold": [cold]},
            unit="s",
        ),
        Result(
            "memory of all processes (PSS)",
            f"<= {MEMORY_MB:.0f} MB",
            f"{total:.0f} MB",
            total <= MEMORY_MB,
            {name: [value] for name, value in memory.items()},
            unit="MB",
        ),
    ]
