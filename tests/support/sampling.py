"""Parameters of which CI runs a sample, and `make proofs` all."""

from __future__ import annotations

from collections.abc import Container, Iterable

import pytest


def sample(values: Iterable[object], in_ci: Container[object]) -> list[object]:
    """Return the values for `parametrize`, with all but those `in_ci` marked as proofs."""
    return [
        each if each in in_ci else pytest.param(each, marks=pytest.mark.proof) for each in values
    ]
