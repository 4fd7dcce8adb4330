"""The `doctor` command's report, its stored copy, and checks that cannot run."""

from __future__ import annotations

from dataclasses import replace

import pytest

from deploy.backup.stored_files import copy_new
from deploy.doctor import __main__ as command
from deploy.doctor.check import Check
from deploy.doctor.registry import CHECKS
from deploy.doctor.runner import diagnose, texts
from services.chassis.messages.diagnosis import Diagnosis
from services.chassis.objects import LAST_DIAGNOSIS, store_from

DATABASE = Check("database", "database:check_database", ("gateway",))


@pytest.fixture
def site(tmp_path, monkeypatch):
    """A site folder whose only process has a malformed DATABASE_URL."""
    (tmp_path / "env").mkdir()
    settings = f"SERVICE=cases\nDATABASE_URL=nonsense\nOBJECT_STORE=folder:{tmp_path}/objects\n"
    (tmp_path / "env" / "gateway.env").write_text(settings)
    monkeypatch.setattr(command, "CHECKS", [DATABASE])
    monkeypatch.setattr("sys.argv", ["doctor", "--folder", str(tmp_path)])
    return tmp_path


def test_a_failure_is_printed_stored_and_exits_with_1(site, capsys):
    assert command.main() == 1
    assert capsys.readouterr().out == (
        "FAILED    Databases\n"
        "          - DATABASE_URL of cases is not a PostgreSQL URL. Correct it.\n\n"
        "Passed: 0. Warnings: 0. Failed: 1. Skipped: 0.\n"
    )
    stored = b"".join(store_from(f"folder:{site}/objects").get(LAST_DIAGNOSIS))
    [result] = Diagnosis.model_validate_json(stored).checks
    assert result.advice[0]["nb"].startswith("DATABASE_URL for cases er ikke")


def test_the_stored_report_is_left_out_of_backups(site):
    command.main()
    assert copy_new(store_from(f"folder:{site}/objects"), store_from(f"folder:{site}/copy")) == {}


def test_a_folder_without_settings_is_refused(site, capsys):
    (site / "env" / "gateway.env").unlink()
    with pytest.raises(SystemExit):
        command.main()
    assert "has no settings for gateway" in capsys.readouterr().err


def test_an_invalid_setting_is_named_without_its_value():
    [result] = diagnose([DATABASE], {"gateway": {"WORKERS": "hunter2"}}).checks
    assert result.state == "failed"
    assert result.advice[0]["en"].startswith("The setting WORKERS is invalid")
    assert "hunter2" not in result.model_dump_json()


def test_no_test_call_is_made_without_a_phone_number():
    assert diagnose([replace(DATABASE, needs_phone=True)], {}).checks == []


def test_every_check_has_its_texts_in_all_languages():
    assert texts().problems() == []
    assert [check.name for check in CHECKS if not texts().has(f"{check.name}.title")] == []
