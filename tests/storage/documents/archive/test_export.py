"""The export of a whole utility."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from services.cases.contract.events.life import CaseAssigned
from services.chassis.objects import content_key
from services.documents.export_archive import main
from services.documents.inspector.inspect_files import inspect_next_file
from tests.storage.documents.archive.driver import Driver
from tests.storage.documents.entries import (
    entered_in_other_case,
    redacted,
    shield,
    withdraw,
)
from tests.storage.documents.stories import (
    SIRI,
    UTILITY,
    about,
    audit_log,
    consume,
    created,
    received,
    uploaded,
    whole_journal,
)
from tests.support.arkivmelding import checked_folder
from tests.support.inputs import oversized


def export(folder: Path, utility: str = UTILITY) -> int:
    return main([str(folder), "--utility", utility])


def verified(folder: Path) -> Any:
    """Check that `sha256sum` accepts the export and covers every file; return the manifest."""
    command = ["sha256sum", "--strict", "-c", "SHA256SUMS"]
    output = subprocess.run(command, cwd=folder, check=True, capture_output=True, text=True).stdout
    files = {str(each.relative_to(folder)) for each in folder.rglob("*") if each.is_file()}
    assert {line.removesuffix(": OK") for line in output.splitlines()} == files - {
        "SHA256SUMS",
        ".utility",
    }
    return json.loads((folder / "manifest.json").read_text())


def test_every_entry_is_exported_with_its_file(driver: Driver, tmp_path: Path) -> None:
    shield(driver.file_new())
    consume(received())
    consume(CaseAssigned(**about(4, "in_progress", case_id="other")), utility="utility-2")
    folder = tmp_path / "export"
    assert export(folder) == 0
    manifest = verified(folder)
    [case] = manifest["cases"]
    assert case["archive_number"] == "2026/4711"
    assert checked_folder((folder / case["message"]).parent)["registrering"] is None
    xmls = [checked_folder((folder / each["file"]).parent) for each in case["entries"]]
    assert {xml["sjekksum"] for xml in xmls} == {each.sha256 for each in whole_journal(SIRI)}
    assert xmls[0]["registrering/offentligTittel"] == "Avskjermet"
    assert manifest["totals"] == {"cases": 1, "entries": len(whole_journal(SIRI)), "missing": 0}
    assert len(audit_log("archive_exported")) == 1


def test_a_rerun_completes_an_interrupted_export(driver: Driver, tmp_path: Path) -> None:
    driver.add()
    driver.add()
    folder = tmp_path / "export"
    export(folder)
    whole, cut = (folder / each["file"] for each in verified(folder)["cases"][0]["entries"])
    cut.write_bytes(b"%PDF")
    written = whole.stat().st_mtime_ns
    assert export(folder) == 0
    assert verified(folder)["totals"]["entries"] == 2
    assert whole.stat().st_mtime_ns == written


def test_a_missing_file_is_reported(
    driver: Driver, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    driver.add()
    driver.store.delete(content_key(whole_journal(SIRI)[0].sha256))
    assert export(tmp_path / "export") == 1
    assert "VA-2023-000123-1: file missing or damaged" in capsys.readouterr().out
    assert verified(tmp_path / "export")["cases"][0]["entries"][0]["file"] is None


@pytest.mark.usefixtures("driver")
def test_a_wrong_folder_or_utility_is_refused(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert (export(tmp_path), export(tmp_path / "export", "nowhere")) == (1, 1)
    first, second = capsys.readouterr().err.splitlines()
    assert "neither empty nor an earlier export" in first
    assert second == "There is no utility named nowhere."


def test_drafts_unsent_files_redacted_copies_and_withdrawn_files_are_left_out(driver, tmp_path):
    redacted(driver.store, shield(driver.add()).document_id)
    entered_in_other_case(driver.store)
    uploaded(driver.store, oversized(2048))
    inspect_next_file()
    withdraw(driver.add())
    consume(created().model_copy(update={"case_id": "draft"}))
    export(tmp_path / "export")
    assert verified(tmp_path / "export")["totals"] == {"cases": 2, "entries": 2, "missing": 0}
