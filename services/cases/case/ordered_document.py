"""Cases that the utility answers with a document, such as a map."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.store import documents


def awaits_document(case: GuardedCase) -> bool:
    """Return whether the case asks for a document that the utility has not yet added."""
    is_asked = case.type.definition.asks_for_document and case.row.status in BEING_HANDLED
    return is_asked and not documents.has_published(case.work.session, case.row.id)
