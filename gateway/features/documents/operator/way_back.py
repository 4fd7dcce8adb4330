"""The return to an access request, for a user who came from one to redact a document."""

from __future__ import annotations

from fastapi import Request


def access_request_of(request: Request) -> str:
    """Return the access request's id from the `innsyn` parameter, or an empty string."""
    request_id = request.query_params.get("innsyn", "")
    return request_id if request_id.isascii() and request_id.isalnum() else ""


def page_after_redaction(request: Request, case_id: str, document_id: str) -> str:
    """Return the path of the access request, or else of the document."""
    if request_id := access_request_of(request):
        return f"/innsyn/{request_id}#dok-{document_id}"
    return f"/saker/{case_id}/dokumenter/{document_id}"
