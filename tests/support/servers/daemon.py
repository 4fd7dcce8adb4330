"""A server process that ends with the test process."""

from __future__ import annotations

import os
import socket
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

import pytest

from deploy.local import conda
from deploy.local.failure import CannotStart
from tests.support.waiting import until


def conda_program(package: str, program: str) -> Path:
    """Return the path of a pinned conda program; fail the test if it cannot be installed."""
    try:
        return conda.install(package) / "bin" / program
    except CannotStart as reason:
        pytest.fail(str(reason), pytrace=False)


def accepts(host: str, port: int) -> bool:
    """Whether a TCP connection is accepted."""
    with socket.socket() as probe:
        return probe.connect_ex((host, port)) == 0


@contextmanager
def daemon(
    command: Sequence[str], folder: Path, environment: Mapping[str, str], address: tuple[str, int]
) -> Iterator[subprocess.Popen[bytes]]:
    """Run the command in `folder` until the block ends; yield once it listens at `address`."""
    log = folder / "output.log"
    with (
        log.open("ab") as output,
        subprocess.Popen(
            ["setpriv", "--pdeathsig", "SIGKILL", "--", *command],
            cwd=folder,
            env={"PATH": os.environ["PATH"], "HOME": str(folder), **environment},
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
        ) as process,
    ):
        try:
            until(lambda: process.poll() is not None or accepts(*address), within=90, what=log.name)
            assert process.poll() is None, log.read_text()[-2000:]
            yield process
        finally:
            process.terminate()
            try:
                process.wait(30)
            except subprocess.TimeoutExpired:
                process.kill()
