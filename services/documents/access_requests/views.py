"""Builds the views of access requests."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.chassis.messages.editing import version_of
from services.chassis.norway import end_of_day
from services.documents.access_requests.review import Reviewed
from services.documents.catalogue import legal_bases
from services.documents.contract.access_requests import (
    AccessRequestDetails,
    AccessRequestRow,
    AccessRequestView,
    RequestedDocumentView,
)
from services.documents.model import AccessRequest


def row_of(request: AccessRequest, now: datetime) -> AccessRequestRow:
    due_at = end_of_day(request.due_on)
    return AccessRequestRow(
        **_details(request),
        request_id=request.id,
        reference=request.reference,
        due_at=due_at,
        overdue=request.answered_at is None and due_at <= now,
        registered_by=request.registered_by,
        answered_at=request.answered_at,
        answered_by=request.answered_by,
    )


def view_of(
    request: AccessRequest, reviewed: Sequence[Reviewed], now: datetime
) -> AccessRequestView:
    """Return a request's view. An answered one shows only what was frozen."""
    is_open = request.answered_at is None
    return AccessRequestView(
        **row_of(request, now).model_dump(),
        documents=[_current(each) if is_open else _frozen(each) for each in reviewed],
        note=request.note,
        outdated=not is_open and any(each.is_outdated for each in reviewed),
        version=version(request, reviewed),
    )


def version(request: AccessRequest, reviewed: Sequence[Reviewed]) -> str:
    """Return a token that changes whenever the answer would."""
    documents = {
        each.item.document_id: [
            each.item.decision,
            each.item.basis,
            each.title,
            each.document and each.document.shielding_revision,
            each.copy and each.copy.id,
        ]
        for each in reviewed
    }
    return version_of({**_details(request), "documents": documents})


def _details(request: AccessRequest) -> dict[str, Any]:
    return {name: getattr(request, name) for name in AccessRequestDetails.model_fields}


def _frozen(reviewed: Reviewed) -> RequestedDocumentView:
    item = reviewed.item
    return RequestedDocumentView(
        document_id=item.document_id,
        case_id=item.case_id,
        case_number=item.case_number,
        journal_number=item.journal_number,
        dated_on=item.dated_on,
        title=item.title,
        disclosure=item.decision,
        basis=item.basis,
        legal_basis=item.basis and legal_bases.reference(item.basis),
    )


def _current(reviewed: Reviewed) -> RequestedDocumentView:
    document, copy = reviewed.document, reviewed.copy
    current = {
        "title": reviewed.title,
        "dated_on": (document or reviewed.item).dated_on,
        "document": document and document.view(reviewed.shielding),
        "redacted_copy": copy and copy.view(),
        "whole_release": reviewed.whole_release,
        "obstacle": reviewed.obstacle,
    }
    return _frozen(reviewed).model_copy(update=current)
