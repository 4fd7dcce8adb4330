"""Reword a utility's decision letter through the API, for the duration of a test."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from tests.journeys.visitor import Visitor

DECISION = "/operator/wording/letters/decision/nb"


@contextmanager
def reworded_decision(
    administrator: Visitor, text: str, name: str = "decision.outcome.approved"
) -> Iterator[None]:
    """Replace one text of the decision letter in bokmål, and restore the default afterwards.

    `text` may use `{number}`, `{firm}`, `{place}`, `{type}` and `{utility}`. Wait for the letter
    inside the block.
    """
    administrator.request_json("PUT", DECISION, json={"texts": {name: text}})
    try:
        yield
    finally:
        administrator.post(f"{DECISION}/restore", {"number": 0})
