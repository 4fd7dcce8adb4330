"""Keys for the tests of the Fiks IO transport."""

from __future__ import annotations

import pytest

from deploy.sandbox.fiks.certificates import KeyPair, issue


@pytest.fixture(scope="package")
def ours(tmp_path_factory: pytest.TempPathFactory) -> KeyPair:
    return issue(tmp_path_factory.mktemp("keys"), "portal")


@pytest.fixture(scope="package")
def theirs(tmp_path_factory: pytest.TempPathFactory) -> KeyPair:
    return issue(tmp_path_factory.mktemp("keys"), "archive")
