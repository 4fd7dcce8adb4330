"""`PROOFS` and `BENCH` select runs by name or legacy alias, and results go to DATA."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from deploy.local.paths import ROOT
from tests.bench import __main__ as bench
from tests.bench import surveys
from tests.proofs import __main__ as proofs
from tests.proofs.ledger import PROOFS, Proof

pytestmark = pytest.mark.slow


def chosen_proofs() -> list[str]:
    return [proof.name for proof in proofs.chosen()]


def test_names_select_their_runs_once_and_in_order(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PROOFS", "upgrade, broker,upgrade")
    monkeypatch.setenv("BENCH", "lists,cost")
    assert chosen_proofs() == ["broker", "upgrade"]
    assert bench.chosen() == ["cost", "lists"]


def test_no_value_selects_everything(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PROOFS", "")
    monkeypatch.delenv("BENCH", raising=False)
    assert proofs.chosen() == list(PROOFS)
    assert bench.chosen() == list(bench.NAMES)


def test_an_unknown_value_lists_the_names(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PROOFS", "upgrade,upgrades")
    monkeypatch.setenv("BENCH", "list")
    with pytest.raises(SystemExit, match=r"PROOFS: upgrades\. Choose from: submissions, .*backup"):
        proofs.main()
    with pytest.raises(SystemExit, match=r"BENCH: list\. Choose from: surveys, .*lists"):
        bench.main()


def test_the_tests_of_every_proof_exist() -> None:
    assert [test for proof in PROOFS for test in proof.tests if not (ROOT / test).exists()] == []


@pytest.mark.parametrize(("body", "holds"), [("pass", True), ("pytest.skip()", False)])
def test_a_proof_holds_only_if_a_test_ran(tmp_path: Path, body: str, holds: bool) -> None:
    (tmp_path / "conftest.py").write_text(
        "from hypothesis import settings\n\nsettings.register_profile('proofs')\n"
    )
    test = tmp_path / "test_sample.py"
    test.write_text(f"import pytest\n\ndef test_sample():\n    {body}\n")
    assert proofs.run(Proof("sample", "A claim", (str(test),)))[0] is holds


def test_proof_results_are_merged_in_the_data_folder(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    def run(proof: Proof) -> tuple[bool, str]:
        return proof.name == "broker", "summary"

    monkeypatch.setattr(proofs, "run", run)
    monkeypatch.setenv("DATA", str(tmp_path))
    for name, status in (("broker", 0), ("backup", 1)):
        monkeypatch.setenv("PROOFS", name)
        assert proofs.main() == status
    stored = json.loads((tmp_path / "results" / "proofs.json").read_text())
    assert {name: run["holds"] for name, run in stored.items()} == {"broker": True, "backup": False}


def test_the_survey_benchmark_stores_its_series_in_the_data_folder(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(surveys, "SMALL", 50)
    monkeypatch.setattr(surveys, "LARGE", 500)
    monkeypatch.setattr(surveys, "ROUNDS", 1)
    monkeypatch.setenv("DATA", str(tmp_path))
    monkeypatch.setenv("BENCH", "surveys")
    bench.main()
    results = json.loads((tmp_path / "results" / "bench.json").read_text())["surveys"]["results"]
    peaks = [result["series"] for result in results if result["unit"] == "MB"]
    assert len(peaks) == len(surveys.WRITERS)
    assert all(peak["500"] > peak["50"] for peak in peaks)
