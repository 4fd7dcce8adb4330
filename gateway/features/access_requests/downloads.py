"""The downloads of an access request's answer: the letter, and the ZIP with the released files."""

from __future__ import annotations

import base64
from collections.abc import Iterator

from fastapi import Response
from starlette.responses import StreamingResponse

from gateway.features.documents.case_archive import ZipEntry, stream_zip
from gateway.platform.api.downloads import SANDBOX, disposition
from gateway.ui.document_names import portable_name
from services.chassis.objects import ObjectStore
from services.documents.contract.access_requests import AccessAnswer
from services.documents.contract.types import LetterPreview


def letter_response(letter: LetterPreview) -> Response:
    pdf = base64.b64decode(letter.pdf)
    return Response(pdf, media_type="application/pdf", headers=_headers(letter.filename))


def zip_response(objects: ObjectStore, answer: AccessAnswer) -> StreamingResponse:
    """Stream the letter and the released files as a ZIP."""
    return StreamingResponse(
        stream_zip(zip_entries(objects, answer)),
        media_type="application/zip",
        headers=_headers(f"{answer.reference}.zip"),
    )


def zip_entries(objects: ObjectStore, answer: AccessAnswer) -> Iterator[ZipEntry]:
    """Yield the letter, then the files. Raises NoSuchObject."""
    at = answer.answered_at
    yield ZipEntry(answer.letter.filename, at, [base64.b64decode(answer.letter.pdf)])
    for file in answer.files:
        name = portable_name(file.stem, file.suffix)
        yield ZipEntry(name, at, objects.get(file.key, 0, file.size))


def _headers(filename: str) -> dict[str, str]:
    return {
        "Content-Disposition": disposition(filename),
        "Cache-Control": "private, no-store",
        "Content-Security-Policy": SANDBOX,
    }
