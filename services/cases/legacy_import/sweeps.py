"""Periodic tasks of the import of old cases."""

from __future__ import annotations

from services.cases.legacy_import import importer
from services.chassis.db.work import Work


def bring_legacy_cases(work: Work) -> int:
    """Look at rows of an earlier system's file, and make cases of those that are ready."""
    return importer.read_next(work) or importer.bring_next(work)


def find_firms_of_legacy_cases(work: Work) -> int:
    """A firm that was let in later sees the cases it had before."""
    return importer.find_firms_next(work)
