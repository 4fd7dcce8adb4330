"""Selecting a server from conda-forge."""

import os
from pathlib import Path
from unittest.mock import patch

import pytest

from deploy.local import conda
from deploy.local.failure import CannotStart


@pytest.fixture(autouse=True)
def without_micromamba(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(conda, "cache_folder", lambda: tmp_path)


def test_debians_rabbitmq_is_the_default(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("RABBITMQ", raising=False)
    assert conda.selected_rabbitmq() is None


@pytest.mark.parametrize(
    ("value", "message"), [("4.2", "needs micromamba"), ("4.3", r"RABBITMQ must be 4\.2")]
)
def test_a_version_that_cannot_run_is_refused_with_the_reason(
    value: str, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("RABBITMQ", value)
    with pytest.raises(CannotStart, match=message):
        conda.selected_rabbitmq()


@pytest.mark.parametrize(
    ("has_micromamba", "given", "selected"),
    [(True, {}, "4.2"), (True, {"RABBITMQ": ""}, ""), (False, {}, None)],
)
def test_a_cluster_prefers_the_deployed_version(
    tmp_path: Path, has_micromamba: bool, given: dict[str, str], selected: str | None
) -> None:
    if has_micromamba:
        (tmp_path / "micromamba").touch(0o755)
    with patch.dict(os.environ, {"PATH": str(tmp_path), **given}, clear=True):
        conda.prefer_deployed_rabbitmq()
        assert os.environ.get("RABBITMQ") == selected
