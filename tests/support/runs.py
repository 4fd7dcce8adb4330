"""Shared by `make bench`, `make proofs` and `make faults`: what to run, and where results go."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from deploy.local.paths import DataFolder


def selected(variable: str, names: Sequence[str]) -> list[str]:
    """Return the names that the variable lists, in the order of `names`; all if it is empty.

    An unknown value ends the program with a message that lists the valid names.
    """
    wanted = [value for part in os.environ.get(variable, "").split(",") if (value := part.strip())]
    if unknown := [value for value in wanted if value not in names]:
        raise SystemExit(
            f"Unknown value of {variable}: {', '.join(unknown)}. Choose from: {', '.join(names)}."
        )
    return [name for name in names if name in wanted or not wanted]


def results_folder() -> Path:
    """Return `results` in the data folder (DATA, default `var`), creating it if needed."""
    folder = DataFolder.at(os.environ.get("DATA") or "var").root / "results"
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def store_results(file_name: str, results: Mapping[str, Any]) -> Path:
    """Merge results into a JSON file in the results folder, replacing entries with the same key."""
    file = results_folder() / file_name
    earlier = json.loads(file.read_text("utf-8")) if file.exists() else {}
    file.write_text(json.dumps({**earlier, **results}, indent=1, sort_keys=True) + "\n", "utf-8")
    return file
