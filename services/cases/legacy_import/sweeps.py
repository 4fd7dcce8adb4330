"""Periodic tasks of the legacy import."""

from __future__ import annotations

from services.cases.legacy_import import importer
from services.chassis.db.work import Work


def import_legacy_batch(work: Work) -> int:
    """Validate the next staged rows or, if there are none, import the next ready rows."""
    return importer.validate_next(work) or importer.import_next(work)


def find_firms_of_legacy_cases(work: Work) -> int:
    """Link imported cases to firms that were approved after the import."""
    return importer.link_firms_next(work)
