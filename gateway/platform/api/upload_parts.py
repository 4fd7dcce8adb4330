"""Signs the URLs of upload parts and streams the parts into the object store."""

from __future__ import annotations

import hashlib
import hmac
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass
from urllib.parse import urlencode

from anyio import from_thread, to_thread

from gateway.platform.api.router import PREFIX
from gateway.platform.limits.body_allowance import PART_LIMIT
from gateway.platform.refusals import BodyTooLarge, PartIncomplete, SignatureInvalid
from services.chassis import clock
from services.chassis.objects import ObjectStore, WrongSize
from services.documents.contract.parts import part_key


@dataclass(frozen=True)
class PartTicket:
    """Permission to store one part of exactly `size` bytes until `expires` (Unix seconds)."""

    upload_id: str
    number: int
    size: int
    expires: int

    def signature(self, key: str) -> str:
        """Return the HMAC-SHA256 of all the ticket's fields."""
        text = f"{self.upload_id}/{self.number}/{self.size}/{self.expires}"
        return hmac.new(key.encode(), text.encode(), hashlib.sha256).hexdigest()

    def path(self, key: str) -> str:
        """Return the signed path to which the part is uploaded with PUT."""
        query = urlencode({"size": self.size, "exp": self.expires, "sig": self.signature(key)})
        return f"{PREFIX}/uploads/{self.upload_id}/parts/{self.number}?{query}"

    def ensure_signed(self, signature: str, key: str) -> None:
        """Raise SignatureInvalid if the signature is wrong or expired, BodyTooLarge over 8 MiB."""
        if not key or not hmac.compare_digest(signature.encode(), self.signature(key).encode()):
            raise SignatureInvalid
        if self.expires < clock.now().timestamp():
            raise SignatureInvalid
        if self.size > PART_LIMIT:
            raise BodyTooLarge(limit=PART_LIMIT)


class PartStream:
    """Streams a request body to a writer thread in chunks, without holding it all in memory."""

    def __init__(self, chunks: AsyncIterator[bytes]) -> None:
        self._chunks = chunks

    async def store(self, objects: ObjectStore, ticket: PartTicket) -> None:
        """Store the part durably. Raises PartIncomplete if its size differs from the ticket's."""
        key = part_key(ticket.upload_id, ticket.number)
        try:
            await to_thread.run_sync(objects.put, key, self._pull(), ticket.size)
        except WrongSize:
            raise PartIncomplete(size=ticket.size) from None

    def _pull(self) -> Iterator[bytes]:
        while True:
            chunk = from_thread.run(self._next)
            if chunk is None:
                return
            yield chunk

    async def _next(self) -> bytes | None:
        return await anext(self._chunks, None)
