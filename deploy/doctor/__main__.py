"""`python -m deploy.doctor FOLDER`: run the checks, print the report and store it."""

from __future__ import annotations

import argparse
import sys
import textwrap
from collections import Counter
from pathlib import Path
from typing import get_args

from deploy.doctor.environments import read_environments
from deploy.doctor.registry import CHECKS
from deploy.doctor.runner import diagnose, texts
from services.chassis.i18n import LANGUAGES, Language
from services.chassis.messages.diagnosis import CheckState, Diagnosis
from services.chassis.norway.phone import parse_phone
from services.chassis.objects import LAST_DIAGNOSIS, store_from

INDENT = 10
WIDTH = 100


def arguments() -> argparse.ArgumentParser:
    """Build the command-line parser."""
    parser = argparse.ArgumentParser(
        prog="entreprenorportalen doctor",
        description="Check the servers and providers. Exits with 1 if a check fails.",
    )
    parser.add_argument(
        "--folder", type=Path, required=True, help="a site folder, or a data folder (default DATA)"
    )
    parser.add_argument(
        "--test-phone", type=parse_phone, metavar="NUMBER", help="also call and text it"
    )
    parser.add_argument("--language", choices=LANGUAGES, default="en")
    parser.add_argument("--json", action="store_true", help="print the report as JSON")
    return parser


def report(diagnosis: Diagnosis, language: Language) -> str:
    """Format the report: one line per check, with its advice indented below."""
    lines, margin = [], " " * INDENT
    for check in diagnosis.checks:
        lines.append(
            texts().text(f"state.{check.state}", language).ljust(INDENT) + check.title[language]
        )
        for advice in check.advice:
            lines += textwrap.wrap(
                advice[language],
                WIDTH,
                initial_indent=f"{margin}- ",
                subsequent_indent=f"{margin}  ",
                break_long_words=False,
                break_on_hyphens=False,
            )
    found = Counter(check.state for check in diagnosis.checks)
    counts = {state: found[state] for state in get_args(CheckState)}
    return "\n".join([*lines, "", texts().text("report.summary", language, **counts)])


def main() -> int:
    """Run the checks, print and store the report, and return the exit status."""
    parser = arguments()
    chosen = parser.parse_args()
    environments = read_environments(chosen.folder)
    if missing := {process for check in CHECKS for process in check.processes} - {*environments}:
        parser.error(f"{chosen.folder} has no settings for {', '.join(sorted(missing))}")
    diagnosis = diagnose(CHECKS, environments, chosen.test_phone or "")
    as_json = diagnosis.model_dump_json()
    sys.stdout.write(f"{as_json if chosen.json else report(diagnosis, chosen.language)}\n")
    try:
        store = store_from(environments["gateway"]["OBJECT_STORE"], create=False)
        store.put(LAST_DIAGNOSIS, [as_json.encode()])
    except Exception as error:  # each store's client has its own exceptions
        notice = texts().text("report.not_stored", chosen.language, error=type(error).__name__)
        sys.stderr.write(f"{notice}\n")
        return 1
    return int(any(check.state == "failed" for check in diagnosis.checks))


if __name__ == "__main__":
    sys.exit(main())
