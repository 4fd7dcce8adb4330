"""The scanner check, against a real clamd."""

from __future__ import annotations

import pytest

from deploy.local.ports import assign
from tests.support.virus_scanner import VirusScanner
from tests.unit.doctor.support import doctor


@pytest.fixture
def scanner():
    scanner = VirusScanner()
    yield scanner
    scanner.close()


def check(address):
    unused = {"OBJECT_STORE": "folder:/unused", "STAGING_DIR": "/unused"}
    return doctor("scanner", {"VIRUS_SCANNER": address, **unused})


def test_the_shipped_configuration_passes(scanner):
    scanner.start()
    assert check(scanner.address) == ("ok", "")


@pytest.mark.parametrize("option", ["AlertEncrypted", "AlertExceedsMax"])
def test_an_option_that_lets_unscanned_files_pass_is_named(scanner, option):
    scanner.start(f"{option} no")
    assert check(scanner.address) == (
        "failed",
        f'ClamAV passes files that it cannot scan. Set "{option} yes" in clamd.conf.',
    )


def test_a_wrong_address_is_named():
    state, advice = check(f"127.0.0.1:{assign(['unused'], {}, ())['unused']}")
    assert state == "failed"
    assert "VIRUS_SCANNER" in advice
