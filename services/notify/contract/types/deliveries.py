"""What was sent."""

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


class MessageKeys(Message):
    """By name."""

    items: list[str]


class PreviewedText(Message):
    """A message over one channel in one language."""

    language: Literal["nb", "nn", "en"]
    channel: Literal["sms", "email"]
    subject: str = ""
    body: str
    parts: int = 0
    """As many texts as it is paid for."""
    cost_ore: int = 0
    """What one costs to send, in øre; 0 when no price is set."""


class MessagePreview(Message):
    """A message as people get it."""

    key: str
    can_wait: bool
    texts: list[PreviewedText]


class ChannelView(Message):
    """How it went with the latest messages of one sort."""

    channel: Literal["sms", "email"]
    arrived_at: datetime | None
    """When the last one got through; None while none has."""
    problem: str | None
    """Why a later one did not."""


class Channels(Message):
    """Text messages, then mail."""

    items: list[ChannelView]


class AccountFaultView(Message):
    """A provider rejects the installation's account."""

    account: Literal["sms", "email", "call", "inbox", "sender"]
    """A paused channel; the IMAP mailbox; or the sender address, as bounces report it."""
    setting: str
    """The setting that the operator should check."""
    problem: str
    since: datetime
    waiting: int
    """The utility's messages in the paused queue."""


class Deliveries(Message):
    """Newest first."""

    items: list[DeliveryRow]
    next: str | None = None
    faults: list[AccountFaultView] = []
