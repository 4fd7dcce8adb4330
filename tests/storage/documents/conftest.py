"""Fixtures for a private object store, staging folder and virus scanner."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from services.chassis.objects import ObjectStore
from services.documents.settings import documents_settings
from services.documents.store.files import objects
from tests.support.virus_scanner import VirusScanner


def _forget() -> None:
    documents_settings.cache_clear()
    objects.cache_clear()


@pytest.fixture(scope="session")
def scanner() -> Iterator[VirusScanner]:
    """A real scanner with test signatures. A test that stops or reconfigures it must restart it."""
    scanner = VirusScanner()
    scanner.start()
    yield scanner
    scanner.close()


@pytest.fixture
def store(
    database: str, scanner: VirusScanner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[ObjectStore]:
    """An empty database and object store."""
    monkeypatch.setenv("OBJECT_STORE", f"folder:{tmp_path / 'objects'}")
    monkeypatch.setenv("STAGING_DIR", str(tmp_path / "staging"))
    monkeypatch.setenv("VIRUS_SCANNER", scanner.address)
    _forget()
    yield objects()
    _forget()
