"""The wire format of a batch: several queries to one service in one RPC message.

The reply has one line per query, in order. Each line is the reply that the query would get alone.
"""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages.wire import Message

OPERATION = "batch"
MAX_QUERIES = 8
"""The queries of a batch run one after the other, within one deadline."""


class BatchedQuery(Message):
    """A query in a batch. It shares the token, request id and deadline of the message."""

    operation: str
    body: str
    traceparent: str = ""


class Batch(Message):
    """The body of a batch message."""

    queries: list[BatchedQuery] = Field(min_length=1, max_length=MAX_QUERIES)
