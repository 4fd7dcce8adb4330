"""Fixtures for each store backend: folder, real S3 server, and a store in migration."""

from __future__ import annotations

from pathlib import Path

import pytest

from services.chassis.objects import ObjectStore, store_from
from tests.support import seeded
from tests.support.s3_server import S3Server


@pytest.fixture(params=["folder", pytest.param("s3", marks=pytest.mark.proof), "moving"])
def store(request: pytest.FixtureRequest, tmp_path: Path) -> ObjectStore:
    """Provide each backend, empty under `prefix`."""
    if request.param == "s3":
        server: S3Server = request.getfixturevalue("s3_server")
        return store_from(server.bucket("conformance"))
    present = f"folder:{tmp_path / 'objects'}"
    moving = f"{present} then folder:{tmp_path / 'former'}"
    return store_from(moving if request.param == "moving" else present)


@pytest.fixture
def prefix() -> str:
    """Provide a key prefix unique to the test."""
    return f"test/{seeded.word(12)}"
