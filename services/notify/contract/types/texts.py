"""The type for multilingual text."""

from __future__ import annotations

from typing import Literal

Texts = dict[Literal["nb", "nn", "en"], str]
"""A text by language. Missing languages fall back to bokmål."""
