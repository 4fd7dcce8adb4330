"""The `Check` and `Problem` types that all doctor checks use."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Literal

TIMEOUT_SECONDS = 10.0
"""The timeout of one network request in a check."""


@dataclass(frozen=True)
class Problem:
    """A finding. `code` selects its text, and `values` fill the text's placeholders.

    Values are printed and shown to administrators, so they must not contain a secret. Only the
    level `failed` makes the command exit with 1. `skipped` means that the check does not apply, and
    `ok` adds a remark to a check that passed.
    """

    code: str
    values: dict[str, str] = field(default_factory=dict)
    level: Literal["failed", "warning", "skipped", "ok"] = "failed"


@dataclass(frozen=True)
class Check:
    """A function in `checks/` that yields `Problem`s; it yields none if all is well.

    `function` is `module:name`. It runs once with the environment of each of `processes`. With
    `needs_phone`, it runs only for `--test-phone`, and takes that number as its argument.
    """

    name: str
    function: str
    processes: tuple[str, ...]
    needs_phone: bool = False
