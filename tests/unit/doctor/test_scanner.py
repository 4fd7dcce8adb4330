"""The scanner check, against a real clamd."""

from __future__ import annotations

import pytest

from deploy.clamav.signatures import signature_base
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


def test_old_signatures_are_named(scanner, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr("time.time", lambda: 1_700_000_000)
        old = signature_base()
    scanner.start(signatures=old)
    state, advice = check(scanner.address)
    assert state == "failed"
    assert "2023" in advice
    assert "freshclam" in advice


def test_signatures_that_miss_the_test_file_are_named(scanner):
    scanner.start(signatures=signature_base({"Other": b"something else entirely"}))
    assert "EICAR" in check(scanner.address)[1]
