"""The API response that gives a client a signed URL for each missing part of an upload."""

from __future__ import annotations

from datetime import datetime

from fastapi import Request

from gateway.platform.api.upload_parts import PartTicket
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.chassis.messages import Message
from services.documents.contract.parts import size_of_part
from services.documents.contract.types import UploadView


class PartLink(Message):
    """The signed URL for uploading one missing part with PUT, valid until the upload expires."""

    number: int
    url: str
    size: int
    """The exact size of the part in bytes."""


class UploadLinks(Message):
    """An upload with a link for each part that is still missing."""

    upload_id: str
    case_id: str
    filename: str
    size: int
    part_size: int
    parts: list[PartLink]
    arrived: list[int]
    expires_at: datetime
    document_id: str | None


def with_links(http: Request, caller: Caller, upload: UploadView) -> UploadLinks:
    """Add signed URLs, on the caller's portal, for the upload's missing parts."""
    gateway = gateway_of(http)
    home = gateway.portals.url_of(caller.portal, caller.default_utility)
    expires = int(upload.expires_at.timestamp())
    missing = [n for n in range(1, upload.parts + 1) if n not in upload.arrived]
    tickets = [
        PartTicket(
            upload.upload_id, number, size_of_part(number, upload.size, upload.part_size), expires
        )
        for number in missing
    ]
    return UploadLinks(
        **upload.model_dump(exclude={"parts"}),
        parts=[
            PartLink(
                number=ticket.number,
                size=ticket.size,
                url=home + ticket.path(gateway.settings.upload_key),
            )
            for ticket in tickets
        ],
    )
