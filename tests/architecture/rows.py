"""`python -m tests.architecture.rows`: list the rows of docs/features.md with their tests.

Exits with 1 if a row names no test file that CI runs.
"""

from __future__ import annotations

import re
import sys

from tests.architecture.checks.sources import ROOT

PAGE = ROOT / "docs" / "features.md"
_ROW = re.compile(r"^\| (?!Feature \|)([^|]+) \|.*\|([^|]*)\|$", re.MULTILINE)
PROOF = re.compile(r"\bmark\.proof\b")


def features(page: str) -> dict[str, str]:
    """Map each feature to its test file, relative to `tests/`."""
    return {name: test.strip(" `") for name, test in _ROW.findall(page)}


def problems(page: str) -> list[str]:
    """Report the features whose test file is missing, or has tests that CI leaves out."""
    return [
        f"{name}: tests/{test} is not a test file that CI runs whole"
        for name, test in features(page).items()
        if not (file := ROOT / "tests" / test).is_file() or PROOF.search(file.read_text("utf-8"))
    ]


def main() -> int:
    """Print the features, then the problems."""
    page = PAGE.read_text("utf-8")
    lines = [f"{name:22} tests/{test}" for name, test in features(page).items()]
    sys.stdout.write("\n".join([*lines, *problems(page), ""]))
    return 1 if problems(page) else 0


if __name__ == "__main__":
    sys.exit(main())
