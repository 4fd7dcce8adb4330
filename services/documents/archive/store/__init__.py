"""Queries of the hand-over to the archive."""

from services.documents.archive.store.disposal import delete_for_case, is_confirmed

__all__ = ["delete_for_case", "is_confirmed"]
