"""Size and time limits on request bodies."""

from __future__ import annotations

from dataclasses import dataclass
from math import inf

from starlette.types import Scope

from gateway.platform.refusals import BodyTooLarge
from services.chassis import clock
from services.documents.contract.operations.map_layers import MAX_LAYER_BYTES
from services.documents.contract.parts import MOST_PHOTO_BYTES

KIBIBYTE = 1024
MEBIBYTE = 1024 * KIBIBYTE
ANONYMOUS_LIMIT = 64 * KIBIBYTE
"""Body size limit for anonymous requests: login, registration and emergency reports."""
JSON_LIMIT = 1 * MEBIBYTE
PART_LIMIT = 8 * MEBIBYTE
FORM_LIMIT = 64 * MEBIBYTE
"""Body size limit for a page's multipart form, including uploads without JavaScript."""
CHUNK_SECONDS = 30.0
"""Longest pause between body chunks, in seconds; allows for brief loss of mobile coverage."""
ANONYMOUS_SECONDS = 60.0
"""Seconds within which an anonymous request's whole body must arrive."""
ALLOWED = "body_allowed"
_FILES = {
    "/api/v1/survey-checks": PART_LIMIT + 4 * KIBIBYTE,
    "/api/v1/operator/imports/file": FORM_LIMIT,
    "/api/v1/operator/meters/import": FORM_LIMIT,
    "/api/v1/operator/map-layers/file": MAX_LAYER_BYTES + 4 * KIBIBYTE,
    "/kartlag/fil": MAX_LAYER_BYTES + 4 * KIBIBYTE,
}
"""Body size limits of the routes that accept a whole file, including multipart overhead."""
PHOTO_LIMIT = MOST_PHOTO_BYTES + 4 * KIBIBYTE
"""Body size limit for an incident photo; also applies to anonymous clients."""


@dataclass
class BodyAllowance:
    """The size limit and deadline of one request's body, and the bytes received so far."""

    most_bytes: int
    until: float = inf
    """Deadline for the whole body, on the monotonic clock."""
    taken: int = 0
    complete: bool = False

    @property
    def seconds(self) -> float | None:
        """Timeout for the next chunk; None once the body is complete and only a disconnect
        remains.
        """
        return None if self.complete else min(CHUNK_SECONDS, self.until - clock.monotonic())

    def ensure_room(self) -> None:
        """Raise BodyTooLarge if the bytes received exceed the limit."""
        if self.taken > self.most_bytes:
            raise BodyTooLarge(limit=self.most_bytes)


def limit_of(scope: Scope) -> int:
    """Return the maximum body size for the request's path, in bytes."""
    path = scope["path"]
    if _is_photo(scope):
        return PHOTO_LIMIT
    if path.startswith("/api/"):
        return PART_LIMIT if _is_part(scope) else _FILES.get(path, JSON_LIMIT)
    if path.startswith("/hooks/"):
        return ANONYMOUS_LIMIT
    return _FILES.get(path, FORM_LIMIT) if _is_multipart(scope) else JSON_LIMIT


def _is_part(scope: Scope) -> bool:
    """Return whether the request uploads a file part, which its signed URL authorises."""
    return scope["method"] == "PUT" and "/parts/" in scope["path"]


def _is_photo(scope: Scope) -> bool:
    """Return whether the request uploads an incident photo, which is read only once authorised."""
    return scope["path"].endswith(("/photos", "/bilder")) and _is_multipart(scope)


def _is_multipart(scope: Scope) -> bool:
    content_type: bytes = dict(scope["headers"]).get(b"content-type", b"")
    return content_type.startswith(b"multipart/form-data")


def limit_anonymous(scope: Scope) -> None:
    """Apply the anonymous size and time limits. Raises BodyTooLarge if `Content-Length` is over.

    File parts and incident photos retain their own limits, since neither needs a session.
    """
    allowed: BodyAllowance | None = scope.get(ALLOWED)
    if allowed is not None and not (_is_part(scope) or _is_photo(scope)):
        allowed.most_bytes = min(allowed.most_bytes, ANONYMOUS_LIMIT)
        allowed.until = clock.monotonic() + ANONYMOUS_SECONDS
        check_content_length(scope, allowed.most_bytes)


def check_content_length(scope: Scope, limit: int) -> None:
    """Raise BodyTooLarge if `Content-Length` exceeds the limit."""
    for name, value in scope["headers"]:
        if name == b"content-length" and value.isdigit() and int(value) > limit:
            raise BodyTooLarge(limit=limit)
