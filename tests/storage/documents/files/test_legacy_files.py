"""Legacy case files are imported once, inspected, and visible to the right users."""

from __future__ import annotations

from pathlib import Path

import pytest

from services.cases.contract.events.legacy_cases import BroughtCase, LegacyCasesBrought
from services.chassis.messages import Actor
from services.chassis.objects import ObjectStore
from services.documents.bring_files import main
from services.documents.contract.operations import ListDocuments, StartFirmUpload
from services.documents.inspector.inspect_files import inspect_next_file
from tests.storage.documents.stories import (
    KARI,
    NUMBER,
    SIRI,
    UTILITY,
    consume,
    run_operation,
    submitted,
)
from tests.support.inputs import oversized

CASE = "gammel"


def brought(revision: int = 1, firm_id: str = "firm-1") -> LegacyCasesBrought:
    """Build the cases service's event for an imported case from 2019."""
    facts = BroughtCase(
        case_id=CASE,
        revision=revision,
        number="2019/1234",
        status="closed",
        waiting_on="nobody",
        firm_id=firm_id,
        parties={},
    )
    return LegacyCasesBrought(batch=str(revision), cases=[facts])


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """A folder of legacy files to import."""
    for name in ("2019-1234/tegning.pdf", "2019-1234/Internt/notat.pdf", "1998-1/kart.pdf"):
        file = tmp_path / "gamle" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(oversized(2048))
    (tmp_path / "gamle" / "2019-1234" / "program.exe").write_bytes(b"MZ")
    return tmp_path / "gamle"


def titles(actor: Actor) -> list[str]:
    listed = run_operation(ListDocuments(case_id=CASE), actor)
    return sorted(document.title for document in listed.items)


def test_each_file_is_imported_once_and_internal_ones_stay_internal(
    store: ObjectStore, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    del store
    consume(brought())
    assert main([str(folder), "--utility", "utility-2"]) == 0
    assert "2019-1234: no such case" in capsys.readouterr().out, "the number is another utility's"
    assert main([str(folder), "--utility", UTILITY]) == 0
    text = capsys.readouterr().out
    assert "1998-1: no such case" in text
    assert "program.exe: FileTypeNotAllowed" in text
    assert "2 imported, 0 already imported, 1 rejected" in text
    while inspect_next_file():
        pass
    assert titles(SIRI) == ["notat", "tegning"]
    assert titles(KARI) == ["tegning"]

    assert main([str(folder), "--utility", UTILITY]) == 0
    assert "0 imported, 2 already imported" in capsys.readouterr().out


def test_an_internal_folder_hides_its_files_at_any_depth(
    store: ObjectStore, tmp_path: Path
) -> None:
    del store
    consume(brought())
    for name in ("tegninger/plan.pdf", "tegninger/Internt/skisse.pdf", "internt/2019/notat.pdf"):
        file = tmp_path / "internt" / "2019-1234" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(oversized(2048))
    assert main([str(tmp_path / "internt"), "--utility", UTILITY]) == 0
    while inspect_next_file():
        pass
    assert titles(SIRI) == ["notat", "plan", "skisse"]
    assert titles(KARI) == ["plan"]


def test_legacy_case_follows_its_newest_revision(store: ObjectStore) -> None:
    del store
    consume(brought(2), brought(1, firm_id="another"))
    assert titles(KARI) == []


def test_import_skips_firm_folders_and_cases_not_yet_received(
    store: ObjectStore, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    del store
    consume(submitted())
    administrator = KARI.model_copy(update={"roles": frozenset({"firm_admin"})})
    run_operation(StartFirmUpload(filename="adk1.pdf", size=9), administrator)
    for name in (NUMBER, "foretak"):
        (tmp_path / "gamle" / name).mkdir(parents=True)
        (tmp_path / "gamle" / name / "kart.pdf").write_bytes(oversized(2048))
    assert main([str(tmp_path / "gamle"), "--utility", UTILITY]) == 0
    assert capsys.readouterr().out.count("no such case") == 2
