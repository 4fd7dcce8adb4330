"""The error of all table readers."""

from __future__ import annotations

from typing import Any


class NoTable(ValueError):
    """The file cannot be read. `facts` become those of the refusal; `why` selects its message."""

    def __init__(self, why: str, **facts: Any) -> None:
        super().__init__(why)
        self.facts = {"why": why, **facts}
