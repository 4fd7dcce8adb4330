"""Code blocks of the pages in `docs/`, for the tests that run them."""

from __future__ import annotations

from deploy.local.paths import ROOT

SITE_PAGES = ("deployment.md", "backup.md", "operating.md")
"""The pages with an operator's commands."""


def text_of(*pages: str) -> str:
    return "\n".join((ROOT / "docs" / page).read_text(encoding="utf-8") for page in pages)


def examples(page: str, language: str) -> list[str]:
    """Return the page's fenced code blocks in that language."""
    return [block.partition("```")[0] for block in text_of(page).split(f"```{language}\n")[1:]]


def example(page: str, language: str) -> str:
    """Return the page's only code block in that language."""
    (block,) = examples(page, language)
    return block
