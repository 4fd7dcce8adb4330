"""Notification preference types."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Message


class Wishes(Message):
    """A user's notification preferences. Messages required by law or for safety ignore them.

    Quiet hours delay every non-urgent SMS. Hours are whole hours in Oslo time.
    """

    texts: bool = True
    """Whether to also receive SMS, for messages that have an SMS version."""
    gathered: bool = False
    """Whether to receive one digest e-mail at 07:00 on working days instead."""
    quiet_until: int = Field(default=7, ge=0, le=12)
    quiet_from: int = Field(default=21, ge=13, le=24)
    quiet_days_off: bool = False
    """Whether weekends and public holidays are quiet all day."""
    new_work: bool | None = None
    """For staff: whether to get a mail for each new case and firm, and for news on a case without a
    caseworker. Null leaves it unchanged. By default it is on in an office of at most three.
    """


class MutedCase(Message):
    """A case whose optional notifications the user has muted."""

    case_id: str
    number: str
    """The case number; empty if the user no longer has access to the case."""


class Preferences(Message):
    """A user's notification preferences, shared by all utilities."""

    wishes: Wishes
    muted: list[MutedCase]
    always: list[str]
    """The keys of the messages that are sent regardless of preferences."""
