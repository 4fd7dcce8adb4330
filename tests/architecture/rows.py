"""`python -m tests.architecture.rows`: list the rows of docs/features.md with their tests.

Exits with 1 if a row names no test file that exists.
"""

from __future__ import annotations

import re
import sys

from tests.architecture.checks.sources import ROOT

PAGE = ROOT / "docs" / "features.md"
_ROW = re.compile(r"^\| (?!Feature \|)([^|]+) \|.*\|([^|]*)\|$", re.MULTILINE)


def features(page: str) -> dict[str, str]:
    """Map each feature to its test file, relative to `tests/`."""
    return {name: test.strip(" `") for name, test in _ROW.findall(page)}


def problems(page: str) -> list[str]:
    """Report the features whose test file is missing."""
    return [
        f"{name}: no test file tests/{test}"
        for name, test in features(page).items()
        if not (ROOT / "tests" / test).is_file()
    ]


def main() -> int:
    """Print the features, then the problems."""
    page = PAGE.read_text("utf-8")
    lines = [f"{name:22} tests/{test}" for name, test in features(page).items()]
    sys.stdout.write("\n".join([*lines, *problems(page), ""]))
    return 1 if problems(page) else 0


if __name__ == "__main__":
    sys.exit(main())
