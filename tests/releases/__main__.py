"""Record the public interface of a release: `python -m tests.releases COMMIT`."""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from tests.releases.operator_interface import PACKAGES
from tests.releases.snapshot import FOLDER
from tests.releases.source import REPOSITORY, export


def snapshot_of(tree: Path) -> str:
    """Snapshot another source tree, in a process that imports the product from that tree."""
    return subprocess.run(
        [sys.executable, "-W", "ignore", "-m", "tests.releases.interface"],
        cwd=tree,
        env={**os.environ, "PYTHONPATH": str(REPOSITORY)},
        stdout=subprocess.PIPE,
        text=True,
        check=True,
    ).stdout


def main() -> None:
    """Write `snapshots/COMMIT.txt`."""
    parser = argparse.ArgumentParser(prog="python -m tests.releases", description=__doc__)
    parser.add_argument("commit", help="the release's commit, abbreviated to eight digits")
    commit = parser.parse_args().commit
    with tempfile.TemporaryDirectory() as folder:
        # Omit the release's own `tests` package, which would shadow this one.
        tree = export(commit, Path(folder) / "release", *PACKAGES, "Makefile")
        (FOLDER / f"{commit}.txt").write_text(snapshot_of(tree), "utf-8")


if __name__ == "__main__":
    main()
