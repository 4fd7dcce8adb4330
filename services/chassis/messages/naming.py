"""Deprecated import path. Use `services.chassis.messages.wire`."""

from services.chassis.messages.wire import snake_case

__all__ = ["snake_case"]
