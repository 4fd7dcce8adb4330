"""The check that the kernel can confine the processes that read uploaded files."""

from __future__ import annotations

from collections.abc import Iterator

from deploy.doctor.check import Problem
from services.chassis.confinement import missing_features


def check_confinement() -> Iterator[Problem]:
    """Fail without seccomp. Warn without Landlock, which only the converters need."""
    missing = missing_features()
    if "seccomp" in missing:
        yield Problem("no_seccomp")
    if "Landlock" in missing:
        yield Problem("no_landlock", level="warning")
