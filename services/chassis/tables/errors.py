"""The error of all table readers."""

from __future__ import annotations

from typing import Any


class NoTable(ValueError):
    """A file cannot be read as a table.

    `facts` go into the domain error; `why` picks its message.
    """

    def __init__(self, why: str, **facts: Any) -> None:
        super().__init__(why)
        self.facts = {"why": why, **facts}
