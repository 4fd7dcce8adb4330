"""Parameters of which `make test` runs a sample, and CI all."""

from __future__ import annotations

from collections.abc import Container, Iterable

import pytest


def sample(values: Iterable[object], quick: Container[object]) -> list[object]:
    """Return the values for `parametrize`, with all but those in `quick` marked as slow."""
    return [
        each if each in quick else pytest.param(each, marks=pytest.mark.slow) for each in values
    ]
