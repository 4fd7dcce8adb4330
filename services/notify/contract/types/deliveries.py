"""Types for deliveries and message previews."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.chassis.messages import Message


class DeliveryRow(Message):
    """A message to one recipient; secrets masked."""

    delivery_id: str
    channel: Literal["sms", "email", "call"]
    message: str
    recipient_hint: str
    state: Literal["waiting", "sending", "sent", "delivered", "failed", "expired"]
    attempts: int
    created_at: datetime
    sent_at: datetime | None
    problem: str | None
    may_be_resent: bool = False


MessageTopic = Literal[
    "cases", "orders", "completion", "duty", "publishing", "firms", "accounts", "portal"
]


class MessageSummary(Message):
    """A message template, as listed for staff."""

    key: str
    topic: MessageTopic
    channels: list[Literal["sms", "email"]]
    editable: bool = False
    """Whether the utility may reword the message."""
    reworded: list[Literal["nb", "nn", "en"]] = []
    """The languages in which it has done so."""


class MessageKeys(Message):
    """The keys of the message templates, sorted by name."""

    items: list[str]
    templates: list[MessageSummary] = []
    """The same templates, with their topics and channels."""


class PreviewedText(Message):
    """A message rendered for one channel and language."""

    language: Literal["nb", "nn", "en"]
    channel: Literal["sms", "email"]
    subject: str = ""
    body: str
    parts: int = 0
    """The number of billed SMS segments."""
    cost_ore: int = 0
    """The cost of sending the SMS, in øre; 0 when no price is set."""


class MessagePreview(Message):
    """A message template rendered with example values."""

    key: str
    can_wait: bool
    texts: list[PreviewedText]
    editable: bool = False
    """Whether the utility may reword the message."""


class ChannelView(Message):
    """The health of one channel, judged by its latest deliveries."""

    channel: Literal["sms", "email"]
    arrived_at: datetime | None
    """When a message was last delivered; None if none has been."""
    problem: str | None
    """The error of a more recent delivery, if any."""


class Channels(Message):
    """The health of the SMS and e-mail channels, in that order."""

    items: list[ChannelView]


class AccountFaultView(Message):
    """A provider rejects the installation's account."""

    account: Literal["sms", "email", "call", "inbox", "sender"]
    """The affected account: a paused channel, the IMAP mailbox, or the sender address (from
    bounces).
    """
    setting: str
    """The setting that the operator should check."""
    problem: str
    since: datetime
    waiting: int
    """The number of the utility's messages in the paused queue."""


class Deliveries(Message):
    """A page of deliveries, newest first."""

    items: list[DeliveryRow]
    next: str | None = None
    faults: list[AccountFaultView] = []
