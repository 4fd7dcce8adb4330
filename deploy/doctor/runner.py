"""Run checks in subprocesses and translate their problems."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path
from typing import get_args

from deploy.doctor.check import Check, Problem
from services.chassis import clock
from services.chassis.i18n import LANGUAGES, Catalogue, Language
from services.chassis.messages.diagnosis import CheckResult, CheckState, Diagnosis

HERE = Path(__file__).parent
CHECK_SECONDS = 90
AT_ONCE = 4

Environments = Mapping[str, Mapping[str, str]]
"""Environment variables by process name."""


@cache
def texts() -> Catalogue:
    """Return the catalogue of check titles and advice in all languages."""
    return Catalogue.load([HERE / "locales"])


def diagnose(checks: Sequence[Check], environments: Environments, phone: str = "") -> Diagnosis:
    """Run the checks. Those that call or send an SMS run only if `phone` is given."""
    wanted = [check for check in checks if phone or not check.needs_phone]
    with ThreadPoolExecutor(AT_ONCE) as pool:
        results = list(pool.map(lambda check: run_check(check, environments, phone), wanted))
    return Diagnosis(checked_at=clock.now(), checks=results)


def run_check(check: Check, environments: Environments, phone: str = "") -> CheckResult:
    """Run a check for each of its processes, reporting identical problems once."""
    problems: list[Problem] = []
    for process in check.processes:
        found = _probe(check, environments[process], phone)
        problems += [problem for problem in found if problem not in problems]
    levels = {problem.level for problem in problems} or {"ok"}
    return CheckResult(
        name=check.name,
        state=min(levels, key=get_args(CheckState).index),
        title=_translate(f"{check.name}.title", {}),
        advice=[_translate(_key(check, each), each.values) for each in problems],
    )


def _probe(check: Check, environment: Mapping[str, str], phone: str) -> list[Problem]:
    arguments = [check.function, *([phone] if check.needs_phone else [])]
    try:
        done = subprocess.run(
            [sys.executable, "-m", "deploy.doctor.probe", *arguments],
            cwd=HERE.parents[1],
            env=environment,
            capture_output=True,
            text=True,
            timeout=CHECK_SECONDS,
            check=True,
        )
    except subprocess.TimeoutExpired:
        return [Problem("timed_out", {"seconds": str(CHECK_SECONDS)})]
    except subprocess.CalledProcessError as died:
        return [Problem("crashed", {"error": f"exit {died.returncode}"})]
    return [Problem(**each) for each in json.loads(done.stdout.splitlines()[-1])]


def _key(check: Check, problem: Problem) -> str:
    own = f"{check.name}.{problem.code}"
    return own if texts().has(own) else f"common.{problem.code}"


def _translate(key: str, values: Mapping[str, str]) -> dict[Language, str]:
    return {language: texts().text(key, language, **values) for language in LANGUAGES}
