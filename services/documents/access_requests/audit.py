"""The audit log of an access request, which never names the requester or quotes the request."""

from __future__ import annotations

from typing import Any

from services.documents.model import AccessRequest, RequestedDocument


def entry(request: AccessRequest, **facts: Any) -> dict[str, Any]:
    """Return the `chain` and `facts` arguments of `Work.record`."""
    return {
        "chain": f"access_request:{request.id}",
        "facts": {"reference": request.reference, **facts},
    }


def terms_of(request: AccessRequest) -> dict[str, Any]:
    """Return the details that are not personal data."""
    return {
        "received_on": request.received_on.isoformat(),
        "due_on": request.due_on.isoformat(),
        "is_party": request.is_party,
    }


def facts_of(item: RequestedDocument) -> dict[str, Any]:
    """Return which document this is, without its title, and the decision about it."""
    return {
        "case": item.case_number,
        "journal_number": item.journal_number,
        "document_id": item.document_id,
        "disclosure": item.decision,
        "basis": item.basis,
        "confirmed": True if item.confirmed_revision is not None else None,
        "copy_id": item.copy_id,
    }
