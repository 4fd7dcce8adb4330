"""Download responses for accepted documents, their page previews and audio recordings.

Documents are streamed as sandboxed attachments. Ranges follow RFC 9110 (14), and file names RFC
6266 and 8187.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import quote

from anyio import to_thread
from starlette.responses import Response, StreamingResponse

from gateway.platform.refusals import PageNotFound, RangeNotSatisfiable
from services.chassis.objects import NoSuchObject, ObjectStore
from services.documents.contract.pages import PageSize
from services.documents.contract.types import OpenDocument

_RANGE = re.compile(r"bytes=(\d{0,18})-(\d{0,18})")
_SAFE_NAME = re.compile(r"[^A-Za-z0-9._ -]")
SANDBOX = "sandbox; default-src 'none'"
THUMBNAIL_CACHE_SECONDS = 3600


@dataclass(frozen=True)
class ByteRange:
    """A byte range: start offset and length."""

    start: int
    length: int


def parse_range(wanted: str | None, size: int) -> ByteRange | None:
    """Parse a single-range `Range` header. Return None (whole file) if it is absent or malformed.

    Raises RangeNotSatisfiable for a range outside the file.
    """
    match = _RANGE.fullmatch((wanted or "").strip())
    if match is None or match.groups() == ("", ""):
        return None
    first, last = match.groups()
    if not first:
        length = min(int(last), size)
        start = size - length
    else:
        start = int(first)
        length = min(int(last) if last else size - 1, size - 1) - start + 1
        if last and int(last) < int(first):
            return None
    if start >= size or length <= 0:
        raise RangeNotSatisfiable(size=size)
    return ByteRange(start, length)


def disposition(filename: str) -> str:
    """Return a `Content-Disposition` header with a UTF-8 file name and an ASCII fallback."""
    plain = _SAFE_NAME.sub("_", filename)
    return f"attachment; filename=\"{plain}\"; filename*=UTF-8''{quote(filename, safe='')}"


async def download(
    objects: ObjectStore,
    opened: OpenDocument,
    *,
    wanted: str | None = None,
    unchanged_since: str | None = None,
) -> Response:
    """Stream a stored document. `Range` is ignored if `If-Range` does not match the ETag."""
    etag = f'"{opened.sha256}"'
    if unchanged_since is not None and unchanged_since != etag:
        wanted = None
    span = parse_range(wanted, opened.size)
    start, length = (span.start, span.length) if span else (0, opened.size)
    try:
        chunks: Iterator[bytes] = await to_thread.run_sync(objects.get, opened.key, start, length)
    except NoSuchObject:
        raise PageNotFound from None
    headers = {
        "Content-Disposition": disposition(opened.filename),
        "Content-Length": str(length),
        "Accept-Ranges": "bytes",
        "ETag": etag,
        "Cache-Control": "private, no-store",
        "Content-Security-Policy": SANDBOX,
    }
    if span:
        headers["Content-Range"] = f"bytes {start}-{start + length - 1}/{opened.size}"
    return StreamingResponse(
        chunks, 206 if span else 200, headers=headers, media_type=opened.media_type
    )


def audio_response(sound: bytes, wanted: str | None) -> Response:
    """Return a WAV response with range support, which Safari requires to play audio."""
    headers = {"Accept-Ranges": "bytes", "Cache-Control": "private, no-store"}
    if span := parse_range(wanted, len(sound)):
        end = span.start + span.length
        headers["Content-Range"] = f"bytes {span.start}-{end - 1}/{len(sound)}"
        sound = sound[span.start : end]
    return Response(sound, 206 if span else 200, headers=headers, media_type="audio/wav")


async def page_preview_response(
    objects: ObjectStore, key: str, size: PageSize, *, is_kept: bool
) -> Response:
    """Return a document page as an image or as text. Raises PageNotFound if it is not stored.

    Browser caching is meant only for list thumbnails, which are too small to read.
    """
    if not key:
        raise PageNotFound
    try:
        content = await to_thread.run_sync(lambda: b"".join(objects.get(key)))
    except NoSuchObject:
        raise PageNotFound from None
    headers = {
        "Cache-Control": f"private, max-age={THUMBNAIL_CACHE_SECONDS}"
        if is_kept
        else "private, no-store",
        "Content-Security-Policy": SANDBOX,
    }
    media_type = "text/plain" if size == "text" else "image/webp"
    return Response(content, headers=headers, media_type=media_type)
