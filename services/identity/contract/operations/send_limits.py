"""Requests that apply the limits on codes and links to messages of other services."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import PUBLIC, Command, Email, Nothing, OneLine
from services.chassis.norway import Mobile


class ClaimResidentMessage(Command[Nothing]):
    """Count a subscription's confirmation message against the limits (public).

    The gateway calls this before it asks notify to send the message. Raises TooManySends.
    """

    access = PUBLIC
    looked_up: ClassVar[frozenset[str]] = frozenset({"client_address"})

    mobile: Mobile | None = None
    email: Email | None = None
    client_address: Annotated[str, Field(max_length=64), OneLine]
