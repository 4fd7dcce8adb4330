"""Types for the messages that practice mode would have sent."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message


class PracticeMessage(Message):
    """A rendered message that practice mode did not send."""

    channel: Literal["sms", "email", "call"]
    to: str
    """The recipient's name, or the fictional address."""
    subject: str = ""
    body: str
    at: datetime


class PracticeMessages(Message):
    """The messages that one user's practice mode would have sent, newest first."""

    items: list[PracticeMessage]
