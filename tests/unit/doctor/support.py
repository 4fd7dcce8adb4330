"""Run a single diagnostic check the way the `doctor` command does."""

from __future__ import annotations

from dataclasses import replace

from deploy.doctor.registry import CHECKS
from deploy.doctor.runner import run_check


def doctor(name, environment, phone=""):
    """Run a check for one process and return its state and English advice."""
    [check] = [each for each in CHECKS if each.name == name]
    result = run_check(replace(check, processes=("one",)), {"one": environment}, phone)
    return result.state, "\n".join(advice["en"] for advice in result.advice)
