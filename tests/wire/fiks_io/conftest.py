"""The Fiks IO transport, configured from the environment, against its stand-in."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from deploy.local.description import Description
from services.documents.archive.fiks_io import from_settings
from services.documents.archive.port import Archive
from tests.support.fiks import Fiks
from tests.wire.fiks_io.messages import Messages

Connect = Callable[..., Archive]


@pytest.fixture
def fiks(testbed: Description, tmp_path: Path) -> Iterator[Fiks]:
    with Fiks(tmp_path / "fiks", testbed.amqp_admin) as running:
        yield running


@pytest.fixture
def connect(fiks: Fiks, monkeypatch: pytest.MonkeyPatch) -> Iterator[Connect]:
    """Return a function that creates a transport. Its keyword arguments replace settings."""
    monkeypatch.setenv("STAGING_DIR", str(fiks.folder / "staging"))
    with ExitStack() as stack:

        def create(**changed: str) -> Archive:
            for name, value in (fiks.environment | changed).items():
                monkeypatch.setenv(name, value)
            return stack.enter_context(closing(from_settings()))

        yield create


@pytest.fixture
def archive(connect: Connect) -> Archive:
    return connect()


@pytest.fixture
def messages(fiks: Fiks, tmp_path: Path) -> Messages:
    return Messages(tmp_path, fiks.recipient)
