"""The jobs that a phone stores for use without a connection."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.types.case import CaseRow
from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message


class PhotoTarget(Message):
    """Where the caller can deliver a photo of a job."""

    into: Literal["draft", "checklist", "message"]
    name: str = ""
    """Name of the draft's attachment field, or of the checklist item."""
    label: Texts | None = None
    kind: str = "FOTO"
    """The document kind with which to upload the photo."""


class Job(Message):
    """An open case or a draft."""

    case: CaseRow
    photos: list[PhotoTarget]
    """Empty if the caller may not add files to the case."""


class Jobs(Message):
    """Jobs with the caller's own first, each group in order of latest change."""

    items: list[Job]
