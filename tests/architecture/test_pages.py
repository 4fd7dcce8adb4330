"""Markdown pages: decision records are numbered in order, and relative links resolve."""

from __future__ import annotations

import re

from tests.architecture.checks.sources import ROOT, Source, files
from tests.architecture.verdict import none_of

RELATIVE_LINK = re.compile(r"\]\(([\w.][\w./-]*)(?:#[\w-]+)?\)")


def dead_links(page: Source) -> list[str]:
    """Report relative links to files that do not exist."""
    folder = (ROOT / page.path).parent
    targets = RELATIVE_LINK.findall(page.text)
    return [f"{page.path}: {target}" for target in targets if not (folder / target).exists()]


def test_decisions_are_numbered_without_gaps_or_duplicates() -> None:
    for number, page in enumerate(files("services/decisions", ".md"), start=1):
        assert page.parts[-1].startswith(f"{number:04d}-"), page.path
        assert page.text.startswith(f"# {number}. "), page.path


def test_relative_links_resolve() -> None:
    pages = [Source(file.name, file.read_text("utf-8")) for file in ROOT.glob("*.md")]
    pages += [page for folder in ("services", "deploy", "docs") for page in files(folder, ".md")]
    pages += files("gateway", "README.md")
    none_of(line for page in pages for line in dead_links(page))


def test_a_dead_link_is_found() -> None:
    page = Source("services/a.md", "[a](README.md#rules) [b](gone.md#why) [c](https://a.example)")
    assert dead_links(page) == ["services/a.md: gone.md"]
