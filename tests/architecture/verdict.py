"""An assertion that lists every finding of a static check."""

from __future__ import annotations

from collections.abc import Iterable


def none_of(found: Iterable[str]) -> None:
    """Fail with all findings in the message, if there are any."""
    lines = list(found)
    assert not lines, "\n".join(["", *lines])
