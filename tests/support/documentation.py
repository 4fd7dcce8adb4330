"""Code blocks of the pages in `docs/`, for the tests that run them."""

from __future__ import annotations

from deploy.local.paths import ROOT


def examples(page: str, language: str) -> list[str]:
    """Return the page's fenced code blocks in that language."""
    text = (ROOT / "docs" / page).read_text(encoding="utf-8")
    return [block.partition("```")[0] for block in text.split(f"```{language}\n")[1:]]


def example(page: str, language: str) -> str:
    """Return the page's only code block in that language."""
    (block,) = examples(page, language)
    return block
