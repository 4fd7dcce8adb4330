"""The portal behind an HTTPS proxy."""

from __future__ import annotations

import pytest

from tests.browsers.https import over_https


@pytest.fixture(scope="module")
def proxy(testbed, tmp_path_factory):
    with over_https(testbed, tmp_path_factory.mktemp("https")) as started:
        yield started
