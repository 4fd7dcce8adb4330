"""Upload of files posted in a single form: stored in parts, then submitted for inspection."""

from __future__ import annotations

from collections.abc import Iterator
from typing import BinaryIO

from anyio import to_thread
from fastapi import Request
from starlette.datastructures import UploadFile

from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.documents.contract.operations import CompleteUpload
from services.documents.contract.parts import part_key, size_of_part
from services.documents.contract.types import DocumentView, UploadView

_CHUNK = 256 * 1024


async def store_posted_file(
    request: Request, caller: Caller, file: UploadFile, upload: UploadView
) -> DocumentView:
    """Store a posted file as the parts of a started upload, and complete the upload."""
    objects = gateway_of(request).objects
    for number in range(1, upload.parts + 1):
        size = size_of_part(number, upload.size, upload.part_size)
        key = part_key(upload.upload_id, number)
        await to_thread.run_sync(objects.put, key, _chunks(file.file, size), size)
    return await caller.call(CompleteUpload(upload_id=upload.upload_id), step="done")


def _chunks(source: BinaryIO, size: int) -> Iterator[bytes]:
    left = size
    while left > 0 and (chunk := source.read(min(_CHUNK, left))):
        left -= len(chunk)
        yield chunk
