"""One prepared town for all the lives of a test file."""

from __future__ import annotations

import pytest

from tests.storage.lives.life import Life
from tests.storage.lives.portal import running_portal
from tests.storage.lives.reading import Reader
from tests.storage.lives.town import Town


@pytest.fixture(scope="package")
def town(databases, tmp_path_factory):
    with running_portal(databases, tmp_path_factory.mktemp("lives")) as portal:
        yield Town(portal)


@pytest.fixture(scope="package")
def reader(town):
    return Reader(town)


@pytest.fixture
def life(town):
    return Life(town)
