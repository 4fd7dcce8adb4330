"""Public notice events."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.chassis.messages import Event
from services.notify.contract.types.public_notices import Shape
from services.notify.contract.types.texts import Texts


class PublicNoticePublished(Event):
    """A public notice was published. Carries all the content that another channel would need."""

    aggregate_kind: ClassVar[str] = "public_notice"
    aggregate_field: ClassVar[str] = "notice_id"

    notice_id: str
    matter: str
    """The id of the first notice about the same disruption, such as one water shut-off."""
    kind: str
    correction: bool
    area: str
    shapes: list[Shape]
    starts_at: datetime | None
    ends_at: datetime | None
    title: Texts
    lead: Texts
    note: Texts
    advice: Texts
