"""The documentation site includes the files outside `docs/` that its pages link to."""

from __future__ import annotations

from pathlib import Path

from deploy.local.docs import stage


def staged(folder: Path, files: dict[str, str]) -> dict[str, str]:
    root, site = folder / "root", folder / "site"
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    stage(root, site)
    return {str(page.relative_to(site)): page.read_text() for page in site.rglob("*.md")}


def test_linked_pages_are_copied_and_links_work_in_both_directions(tmp_path: Path) -> None:
    files = {
        "docs/index.md": "[runbook](../deploy/runbook#first)",
        "deploy/runbook/README.md": "[back](../../docs/index.md)",
        "deploy/unlinked.md": "",
    }
    assert staged(tmp_path, files) == {
        "index.md": "[runbook](repository/deploy/runbook/README.md#first)",
        "repository/deploy/runbook/README.md": "[back](../../../index.md)",
    }


def test_a_folder_becomes_a_list_and_a_source_file_a_code_block(tmp_path: Path) -> None:
    files = {
        "docs/index.md": "[decisions](../decisions) [rules](../.ci/rules.yml)",
        "decisions/0001.md": "# 1. First\n",
        ".ci/rules.yml": "a: 1",
    }
    pages = staged(tmp_path, files)
    assert "- [1. First](0001.md)" in pages["repository/decisions/index.md"]
    assert "repository/decisions/0001.md" in pages
    assert "````yml\na: 1\n````" in pages["repository/ci/rules.yml.md"]


def test_code_and_broken_links_are_not_rewritten(tmp_path: Path) -> None:
    text = "`[a](../LICENSE)` [b](gone.md)\n\n```\n[c](../LICENSE)\n- d\n```\n"
    assert staged(tmp_path, {"docs/index.md": text, "LICENSE": ""}) == {"index.md": text}


def test_a_list_directly_below_a_paragraph_gets_an_empty_line(tmp_path: Path) -> None:
    pages = staged(tmp_path, {"docs/index.md": "**Decision.**\n- one\n  more\n- two\n"})
    assert pages["index.md"] == "**Decision.**\n\n- one\n  more\n- two\n"
