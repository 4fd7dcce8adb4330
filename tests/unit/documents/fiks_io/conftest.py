"""Keys and settings for the tests of the Fiks IO transport."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from deploy.local.processes import FIKS_IO
from deploy.sandbox.fiks.certificates import KeyPair, issue
from tests.support.fiks import as_setting

ID = "5b1c9a52-7c0e-4f5e-9d57-3a1f6e2b8c44"
Setenv = Callable[[str, str], None]


@pytest.fixture(scope="package")
def ours(tmp_path_factory: pytest.TempPathFactory) -> KeyPair:
    return issue(tmp_path_factory.mktemp("keys"), "portal")


@pytest.fixture(scope="package")
def theirs(tmp_path_factory: pytest.TempPathFactory) -> KeyPair:
    return issue(tmp_path_factory.mktemp("keys"), "archive")


@pytest.fixture
def setenv(monkeypatch: pytest.MonkeyPatch, ours: KeyPair, theirs: KeyPair) -> Setenv:
    """Set valid settings, and return the function that changes one."""
    valid = {
        "MASKINPORTEN_URL": "https://127.0.0.1/",
        "MASKINPORTEN_CLIENT_ID": ID,
        "MASKINPORTEN_CERTIFICATE": as_setting(ours.certificate_file),
        "MASKINPORTEN_PRIVATE_KEY": as_setting(ours.key_file),
        "FIKS_IO_API_URL": "https://127.0.0.1",
        "FIKS_IO_AMQP_URL": "amqps://127.0.0.1",
        "FIKS_IO_INTEGRATION_ID": ID,
        "FIKS_IO_INTEGRATION_PASSWORD": "passord",
        "FIKS_IO_ACCOUNT_ID": ID,
        "FIKS_IO_PRIVATE_KEY": as_setting(theirs.key_file, ours.key_file),
    }
    for name in FIKS_IO:
        monkeypatch.setenv(name, valid.get(name, ""))
    return monkeypatch.setenv
