"""The download of a PDF that the documents service has generated for one request."""

from __future__ import annotations

from anyio import to_thread
from fastapi import Request
from starlette.background import BackgroundTask
from starlette.responses import StreamingResponse

from gateway.platform.api.downloads import SANDBOX, disposition
from gateway.platform.state import gateway_of
from services.documents.contract.types import BoundFiles


async def serve_once(http: Request, pdf: BoundFiles, filename: str) -> StreamingResponse:
    """Stream the PDF from the object store, and then delete it."""
    objects = gateway_of(http).objects
    return StreamingResponse(
        await to_thread.run_sync(objects.get, pdf.key),
        media_type="application/pdf",
        headers={
            "Content-Disposition": disposition(filename),
            "Content-Length": str(pdf.size),
            "Cache-Control": "private, no-store",
            "Content-Security-Policy": SANDBOX,
        },
        background=BackgroundTask(objects.delete, pdf.key),
    )
