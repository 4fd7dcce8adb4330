"""Per-process testbed fixtures, test ordering and xdist scheduling."""

from __future__ import annotations

import importlib
import os
import warnings
from collections.abc import Generator, Iterator
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path

import pytest
from hypothesis import settings
from xdist.scheduler.loadscope import LoadScopeScheduling

from deploy.local.description import VARIABLE, Description
from deploy.local.failure import CannotStart
from deploy.local.paths import DataFolder
from deploy.local.testbed import Testbed
from services.chassis import garbage
from tests.support.collector import Collector, collecting
from tests.support.logs import trouble_since
from tests.support.s3_server import S3Server
from tests.support.servers.mail import MailServers, mail_servers

with warnings.catch_warnings():  # FastAPI imports this deprecated module, which warns once
    warnings.filterwarnings("ignore", message="The opentelemetry._logs module is deprecated")
    importlib.import_module("opentelemetry._logs")

settings.register_profile("suite", deadline=None, derandomize=True)
settings.register_profile("proofs", deadline=None, derandomize=False)  # obeys --hypothesis-seed
settings.load_profile("suite")
"""Hypothesis examples are deterministic. Deadlines are off because they depend on machine load."""
ONE_S3_SERVER = (
    "tests/unit/chassis/objects/",
    "tests/storage/documents/inspector/test_moving_files.py",
)
"""Tests that share one S3 server, which takes several seconds to start."""
SYSTEM_FIXTURES = frozenset({"bed", "browser", "mail_server", "s3_server"})
"""A test that uses one of these is a system test, marked or not."""
FIRST = ("tests/browser/", "tests/journeys/", "tests/wire/", "tests/proofs/")
"""The slowest folders, which need a full testbed and therefore run first."""
BREAK_PARTS = (
    "tests/journeys/test_emergencies_parts_down.py",
    "tests/proofs/test_submissions.py",
    "tests/journeys/test_parts_down.py",
)
"""System tests that stop or kill components and restart them.

This order leaves pauses for the on-call phone, whose calls are rate-limited per minute.
"""


@pytest.fixture(scope="session")
def bed() -> Iterator[Description]:
    """Start a testbed for this test process, or use the running one that TESTBED names."""
    if VARIABLE in os.environ:
        yield Description.read()
        return
    with Testbed() as system:
        yield system.here


@pytest.fixture(scope="session")
def database_server() -> Iterator[Description]:
    """Start a testbed with only PostgreSQL, or use the running one that TESTBED names."""
    if VARIABLE in os.environ:
        yield Description.read()
        return
    with Testbed(only=("postgres",)) as system:
        yield system.here


@pytest.fixture(scope="session")
def s3_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[S3Server]:
    """Start an S3 server on first use; skip the test if it cannot start."""
    with ExitStack() as stack:
        try:
            server = stack.enter_context(S3Server(tmp_path_factory.mktemp("s3")))
        except CannotStart as reason:
            pytest.skip(f"no S3 server to test against: {reason}")
        yield server


@pytest.fixture(scope="session")
def mail_server() -> Iterator[MailServers]:
    """Postfix and Dovecot; tests that need them are skipped where they cannot start."""
    with ExitStack() as stack:
        try:
            servers = stack.enter_context(mail_servers())
        except CannotStart as reason:
            pytest.skip(f"no mail servers to test against: {reason}")
        yield servers


@pytest.fixture
def collector() -> Iterator[Collector]:
    """An OTLP receiver on loopback."""
    with collecting() as running:
        yield running


class FileByFile(LoadScopeScheduling):
    """An xdist scheduler that distributes whole files and groups the S3 tests on one worker."""

    def _split_scope(self, nodeid: str) -> str:
        return "the S3 server" if nodeid.startswith(ONE_S3_SERVER) else nodeid.partition("::")[0]


def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> FileByFile:
    """Use the per-file scheduler for parallel runs."""
    return FileByFile(config, log)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Attach the testbed's logged errors to a failure report, since logs are deleted at exit."""
    report = yield
    system = getattr(item, "funcargs", {}).get("bed")
    if report.failed and isinstance(system, Description):
        logs = DataFolder(Path(system.data_dir)).logs
        if trouble := trouble_since(logs, datetime.fromtimestamp(call.start, UTC)):
            report.sections.append((f"Trouble in the system's logs, {call.when}", trouble))
    return report


def pytest_collection_finish() -> None:
    """Exclude the loaded modules and collected tests from garbage collection."""
    garbage.freeze_what_is_loaded()


@pytest.hookimpl(tryfirst=True)  # before `-m` selects by marker
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark system tests and run the slowest first, with outage tests last among those."""

    def place(item: pytest.Item) -> tuple[bool, int]:
        file = item.nodeid.partition("::")[0]
        broken = BREAK_PARTS.index(file) + 1 if file in BREAK_PARTS else 0
        return not file.startswith(FIRST), broken

    for item in items:
        if SYSTEM_FIXTURES.intersection(getattr(item, "fixturenames", ())):
            item.add_marker(pytest.mark.system)
    items.sort(key=place)
