"""Edge cases of the clamd protocol, against the real daemon and a faulty one."""

from __future__ import annotations

from datetime import timedelta

import pytest
from prometheus_client import REGISTRY

from deploy.clamav.signatures import TEST_FILE
from services.chassis import clock
from services.documents.inspection import virus_scanner
from services.documents.inspector.virus_checks import current_signatures
from services.documents.settings import documents_settings
from tests.support.liars import LIARS, liar
from tests.support.virus_scanner import VirusScanner


@pytest.fixture
def scanner(monkeypatch, tmp_path):
    scanner = VirusScanner()
    monkeypatch.setenv("VIRUS_SCANNER", scanner.address)
    monkeypatch.setenv("OBJECT_STORE", f"folder:{tmp_path}")
    monkeypatch.setenv("STAGING_DIR", str(tmp_path))
    documents_settings.cache_clear()
    yield scanner
    documents_settings.cache_clear()
    scanner.close()


def test_an_empty_chunk_does_not_end_the_scan(scanner):
    scanner.start()
    assert virus_scanner.scan([b"harmless", b"", TEST_FILE], lambda: None).reason == "infected"


def test_a_scanner_without_the_daily_database_clears_no_file(scanner):
    scanner.start(signatures=None)
    assert current_signatures() is None


def test_the_age_of_the_signatures_is_a_metric(scanner):
    scanner.start()
    current_signatures()
    built = REGISTRY.get_sample_value("virus_signatures_timestamp_seconds")
    assert abs(clock.now().timestamp() - built) < timedelta(days=1).total_seconds()


@pytest.mark.parametrize(("lie", "cause"), [("has no memory", "allocate"), ("closes", "cut off")])
def test_a_reply_without_a_verdict_names_its_cause(scanner, monkeypatch, lie, cause):
    with liar(LIARS[lie]) as address:
        monkeypatch.setenv("VIRUS_SCANNER", address)
        documents_settings.cache_clear()
        with pytest.raises(virus_scanner.NoAnswer, match=cause):
            virus_scanner.scan([b"harmless"], lambda: None)
