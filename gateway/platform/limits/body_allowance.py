"""How much of a request's body is taken, and until when."""

from __future__ import annotations

from dataclasses import dataclass
from math import inf

from starlette.types import Scope

from gateway.platform.refusals import BodyTooLarge
from services.chassis import clock
from services.documents.contract.parts import MOST_PHOTO_BYTES

KIBIBYTE = 1024
MEBIBYTE = 1024 * KIBIBYTE
STRANGERS_LIMIT = 64 * KIBIBYTE
"""Whoever has no session: a login, a registration, an emergency."""
JSON_LIMIT = 1 * MEBIBYTE
PART_LIMIT = 8 * MEBIBYTE
FORM_LIMIT = 64 * MEBIBYTE
"""A page's multipart form, uploads without scripts included."""
PIECE_SECONDS = 30.0
"""The longest silence within a body: a phone loses its coverage for a while."""
STRANGERS_SECONDS = 60.0
"""In which all of a stranger's body has to arrive."""
ALLOWED = "body_allowed"
_FILES = {
    "/api/v1/survey-checks": PART_LIMIT + 4 * KIBIBYTE,
    "/api/v1/operator/imports/file": FORM_LIMIT,
}
"""API routes that take a whole file; a multipart form adds a few lines to it."""
PHOTO_LIMIT = MOST_PHOTO_BYTES + 4 * KIBIBYTE
"""The same for a photo of an incident, from strangers too."""


@dataclass
class Allowed:
    """What is still taken of a request's body."""

    most_bytes: int
    until: float = inf
    """By the monotonic clock."""
    taken: int = 0
    complete: bool = False

    @property
    def seconds(self) -> float | None:
        """How long the next piece may take; after the body one waits for the caller to leave."""
        return None if self.complete else min(PIECE_SECONDS, self.until - clock.monotonic())

    def ensure_room(self) -> None:
        """Refuses BodyTooLarge."""
        if self.taken > self.most_bytes:
            raise BodyTooLarge(limit=self.most_bytes)


def limit_of(scope: Scope) -> int:
    """The most bytes a body at this address may have."""
    path = scope["path"]
    if _is_photo(scope):
        return PHOTO_LIMIT
    if path.startswith("/api/"):
        return PART_LIMIT if _is_part(scope) else _FILES.get(path, JSON_LIMIT)
    if path.startswith("/hooks/"):
        return STRANGERS_LIMIT
    return FORM_LIMIT if _is_multipart(scope) else JSON_LIMIT


def _is_part(scope: Scope) -> bool:
    """A part of a file, whose signed address is the permission."""
    return scope["method"] == "PUT" and "/parts/" in scope["path"]


def _is_photo(scope: Scope) -> bool:
    """A photo of an incident; it is read when it has been proven that the caller may send one."""
    return scope["path"].endswith(("/photos", "/bilder")) and _is_multipart(scope)


def _is_multipart(scope: Scope) -> bool:
    content_type: bytes = dict(scope["headers"]).get(b"content-type", b"")
    return content_type.startswith(b"multipart/form-data")


def limit_stranger(scope: Scope) -> None:
    """The caller turned out to have no session. Refuses BodyTooLarge when more is announced.

    Parts of files and photos of incidents keep their own limit: neither asks for a session.
    """
    allowed: Allowed | None = scope.get(ALLOWED)
    if allowed is not None and not (_is_part(scope) or _is_photo(scope)):
        allowed.most_bytes = min(allowed.most_bytes, STRANGERS_LIMIT)
        allowed.until = clock.monotonic() + STRANGERS_SECONDS
        ensure_stated(scope, allowed.most_bytes)


def ensure_stated(scope: Scope, limit: int) -> None:
    """Refuses BodyTooLarge when the request announces more."""
    for name, value in scope["headers"]:
        if name == b"content-length" and value.isdigit() and int(value) > limit:
            raise BodyTooLarge(limit=limit)
