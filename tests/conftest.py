"""The running system of each test process, and who tests what when two share the work."""

from __future__ import annotations

import os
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
from tests.support.logs import trouble_since
from tests.support.s3_server import S3Server
from tests.support.servers.mail import MailServers, mail_servers

settings.register_profile("suite", deadline=None, derandomize=True)
settings.register_profile("proofs", deadline=None, derandomize=False)  # obeys --hypothesis-seed
settings.load_profile("suite")
"""Every run tries the same examples. No deadline, because it would measure the machine's load."""
ONE_S3_SERVER = (
    "tests/unit/chassis/objects/",
    "tests/storage/documents/inspector/test_moving_files.py",
)
"""Tests that share a server, which takes some seconds to start."""
SYSTEM_FIXTURES = frozenset({"bed", "browser", "mail_server", "s3_server"})
"""A test that uses one of these is a system test, marked or not."""
FIRST = ("tests/browser/", "tests/journeys/", "tests/wire/", "tests/proofs/")
"""The longest, which use a whole system."""
BREAK_PARTS = (
    "tests/journeys/test_emergencies_parts_down.py",
    "tests/proofs/test_submissions.py",
    "tests/journeys/test_parts_down.py",
)
"""Those among them that stop or kill parts of the system, and bring them back. In this order
the phone on call, which rings so often a minute, has its pauses."""


@pytest.fixture(scope="session")
def bed() -> Iterator[Description]:
    """A running system that this test process has to itself, made when first asked for.

    TESTBED names one that runs already.
    """
    if VARIABLE in os.environ:
        yield Description.read()
        return
    with Testbed() as system:
        yield system.here


@pytest.fixture(scope="session")
def database_server() -> Iterator[Description]:
    """An instance of which only PostgreSQL runs, or the one that TESTBED names."""
    if VARIABLE in os.environ:
        yield Description.read()
        return
    with Testbed(only=("postgres",)) as system:
        yield system.here


@pytest.fixture(scope="session")
def s3_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[S3Server]:
    """Started for the first test that asks; they are skipped where it cannot be had."""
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


class FileByFile(LoadScopeScheduling):
    """Whoever is free takes the next file; the tests of the S3 server stay together."""

    def _split_scope(self, nodeid: str) -> str:
        return "the S3 server" if nodeid.startswith(ONE_S3_SERVER) else nodeid.partition("::")[0]


def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> FileByFile:
    """Ours, whenever there is more than one process."""
    return FileByFile(config, log)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """A failure comes with what the system complained of meanwhile: its logs go when it ends."""
    report = yield
    system = getattr(item, "funcargs", {}).get("bed")
    if report.failed and isinstance(system, Description):
        logs = DataFolder(Path(system.data_dir)).logs
        if trouble := trouble_since(logs, datetime.fromtimestamp(call.start, UTC)):
            report.sections.append((f"Trouble in the system's logs, {call.when}", trouble))
    return report


def pytest_collection_finish() -> None:
    """All of the product and thousands of tests are loaded, and stay."""
    garbage.freeze_what_is_loaded()


@pytest.hookimpl(tryfirst=True)  # before `-m` selects by marker
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """The longest first, so that nobody waits for them in the end; what breaks parts after those
    that want the system whole.
    """

    def place(item: pytest.Item) -> tuple[bool, int]:
        file = item.nodeid.partition("::")[0]
        broken = BREAK_PARTS.index(file) + 1 if file in BREAK_PARTS else 0
        return not file.startswith(FIRST), broken

    for item in items:
        if SYSTEM_FIXTURES.intersection(getattr(item, "fixturenames", ())):
            item.add_marker(pytest.mark.system)
    items.sort(key=place)
