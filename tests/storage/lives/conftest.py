"""One prepared town for all the lives of a test file."""

from __future__ import annotations

from contextlib import closing

import pytest

from tests.storage.lives.life import Life
from tests.storage.lives.portal import Portal
from tests.storage.lives.reading import Reader
from tests.storage.lives.town import Town
from tests.support.virus_scanner import VirusScanner


@pytest.fixture(scope="package")
def town(databases, tmp_path_factory):
    folder = tmp_path_factory.mktemp("lives")
    with closing(VirusScanner()) as scanner, pytest.MonkeyPatch.context() as patch:
        scanner.start()
        with closing(Portal(databases, patch, folder, scanner)) as portal:
            yield Town(portal)


@pytest.fixture(scope="package")
def reader(town):
    return Reader(town)


@pytest.fixture
def life(town):
    return Life(town)
