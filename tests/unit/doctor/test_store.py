"""The object store check, against a folder and S3's documented error responses."""

from __future__ import annotations

import pytest

from deploy.doctor.checks.store import check_store
from deploy.doctor.runner import texts
from tests.support.s3_answers import MISSING, THERE, s3_answering
from tests.unit.doctor.support import doctor


@pytest.fixture
def advice(monkeypatch):
    def check(address):
        monkeypatch.setenv("OBJECT_STORE", address)
        found = check_store()
        return "\n".join(texts().text(f"store.{each.code}", "en", **each.values) for each in found)

    return check


def test_folder_passes_and_no_file_is_left_behind(tmp_path):
    assert doctor("store", {"OBJECT_STORE": f"folder:{tmp_path}"}) == ("ok", "")
    assert [path for path in tmp_path.rglob("*") if path.is_file()] == []


def test_former_store_of_a_migration_is_checked_too(advice, tmp_path):
    (tmp_path / "file").touch()
    found = advice(f"folder:{tmp_path}/new then folder:{tmp_path}/file/old")
    assert f"folder:{tmp_path}/file/old cannot be opened" in found


def test_a_malformed_address_is_not_printed(advice):
    found = advice("s3://access:hunter2@127.0.0.1:1/")
    assert found.startswith("OBJECT_STORE is not valid")
    assert "hunter2" not in found


@pytest.mark.parametrize(
    ("answers", "named"),
    [
        ([(403, "")] * 2, "denied access (AccessDenied). Correct the key in OBJECT_STORE"),
        ([MISSING] * 2, "/files does not exist"),
        ([THERE, THERE, (403, "QuotaExceeded")], "is full (QuotaExceeded)"),
        ([THERE, THERE, (400, "AuthorizationHeaderMalformed")], "Add ?region=NAME"),
        ([THERE, THERE, (500, "InternalError")], "gives no usable answer"),
    ],
)
def test_s3_error_is_named(advice, answers, named):
    with s3_answering(*answers) as address:
        found = advice(address)
    assert named in found
    assert "secret" not in found


def test_a_bucket_in_another_region_is_named(advice):
    with s3_answering((301, ""), region="eu-north-1") as address:
        assert "is in eu-north-1, but OBJECT_STORE means us-east-1" in advice(address)
