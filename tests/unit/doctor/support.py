"""Run one of the doctor's checks as the command does."""

from __future__ import annotations

from dataclasses import replace

from deploy.doctor.registry import CHECKS
from deploy.doctor.runner import run_check


def doctor(name, environment, phone=""):
    """The check's state and its advice in English, for one process with `environment`."""
    [check] = [each for each in CHECKS if each.name == name]
    result = run_check(replace(check, processes=("one",)), {"one": environment}, phone)
    return result.state, "\n".join(advice["en"] for advice in result.advice)
