"""The origin of an unauthenticated request."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Message


class Caller(Message):
    """IP address and device of an unauthenticated client, for rate limits and session lists."""

    address: str = ""
    device: str = ""
    known_as: Annotated[str, Field(max_length=200)] = ""
    """Random device id given to this browser at an earlier login; empty if it has none."""
