"""Export a utility's cases: `python -m services.documents.export_archive FOLDER --utility CODE`.

Each journal entry becomes a Fiks Arkiv message with its file. `manifest.json` lists the cases and
entries, and `SHA256SUMS` is written last. The command can be interrupted and rerun: a file that is
already in FOLDER with the right checksum is not copied again.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path

from services.documents.archive.export import ExportError, export_utility


def main(argv: Sequence[str] | None = None) -> int:
    """Export one utility and return the exit status: 1 if anything is missing."""
    parser = argparse.ArgumentParser(prog="python -m services.documents.export_archive")
    parser.add_argument("folder", type=Path, help="a new or empty folder, or an earlier export")
    parser.add_argument("--utility", required=True, help="the short name of the utility")
    args = parser.parse_args(argv)
    try:
        totals = export_utility(args.folder, args.utility, _print)
    except (ExportError, OSError) as error:
        sys.stderr.write(f"{error}\n")
        return 1
    _print(f"{totals.cases} cases and {totals.entries} entries exported, {totals.missing} missing")
    return 1 if totals.missing else 0


def _print(line: str) -> None:
    sys.stdout.write(f"{line}\n")


if __name__ == "__main__":
    sys.exit(main())
