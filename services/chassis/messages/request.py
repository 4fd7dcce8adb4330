"""Deprecated import path. Use `services.chassis.messages.wire`."""

from services.chassis.messages.wire import Command, Message, Nothing, Query, Reply, Request

__all__ = ["Command", "Message", "Nothing", "Query", "Reply", "Request"]
