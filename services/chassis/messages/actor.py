"""Deprecated import path. Use `services.chassis.messages.wire`."""

from services.chassis.messages.wire import Actor, Audience

__all__ = ["Actor", "Audience"]
