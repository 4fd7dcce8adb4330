"""The requests behind each family of texts. Letters and messages belong to different services."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal

from services.chassis.messages.wording import (
    GetWordingRequest,
    PreviewWordingRequest,
    RestoreWordingRequest,
    SaveWordingRequest,
)
from services.documents.contract.operations import wording as letters
from services.notify.contract.operations import wording as messages

Family = Literal["letters", "messages"]


@dataclass(frozen=True)
class Requests:
    """One service's requests about wording."""

    get: type[GetWordingRequest]
    preview: type[PreviewWordingRequest]
    save: type[SaveWordingRequest]
    restore: type[RestoreWordingRequest]


REQUESTS: Mapping[Family, Requests] = {
    "letters": Requests(
        letters.GetLetterWording,
        letters.PreviewLetterWording,
        letters.SaveLetterWording,
        letters.RestoreLetterWording,
    ),
    "messages": Requests(
        messages.GetMessageWording,
        messages.PreviewMessageWording,
        messages.SaveMessageWording,
        messages.RestoreMessageWording,
    ),
}
