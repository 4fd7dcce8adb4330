"""Deprecated import path. Use `services.chassis.messages.wire`."""

from services.chassis.messages.wire import Envelope, Event

__all__ = ["Envelope", "Event"]
