"""`make docs`: build the documentation site in `var/site`. Standard library only.

MkDocs reads one folder, but the manual also links to the runbook, the decision records and source
files. `stage` copies every linked file into that folder, so the same relative links work in the
repository and in the site.
"""

import os
import re
import shutil
import subprocess
from pathlib import Path

from deploy.local.isolated_tools import program
from deploy.local.output import echo
from deploy.local.paths import ROOT

STAGED = ROOT / "var" / "site-source"
SITE = ROOT / "var" / "site"
PICTURES = (".png", ".svg", ".webp")
CODE_OR_LINK = re.compile(r"`[^`]{1,300}`|\]\((?P<target>[\w.][\w./-]{0,300})(?=[#)])")


def build() -> int:
    """Return MkDocs' exit status, which is not 0 if a link or an anchor is broken."""
    stage(ROOT, STAGED)
    command = [str(program("mkdocs")), "build", "--strict"]
    status = subprocess.run(command, cwd=ROOT, check=False).returncode
    if status == 0:
        echo(f"The documentation is at {SITE / 'index.html'}")
    return status


def stage(root: Path, staged: Path) -> None:
    """Copy `docs/` and everything reachable from it. Broken links are left for MkDocs to report."""
    shutil.rmtree(staged, ignore_errors=True)
    pending = [file for file in (root / "docs").rglob("*") if file.suffix in (".md", *PICTURES)]
    while pending:
        source = pending.pop()
        copy = staged / _site_path(root, source)
        if copy.exists():
            continue
        copy.parent.mkdir(parents=True, exist_ok=True)
        if source.suffix in PICTURES:
            shutil.copyfile(source, copy)
        else:
            text, linked = _page(root, source)
            copy.write_text(text, encoding="utf-8")
            pending += linked


def _site_path(root: Path, source: Path) -> Path:
    if source.is_relative_to(root / "docs"):
        path = source.relative_to(root / "docs")
    else:  # MkDocs skips names that start with a dot.
        path = Path("repository", *(part.lstrip(".") for part in source.relative_to(root).parts))
    if source.is_dir():
        return path / "index.md"
    return path if source.suffix in (".md", *PICTURES) else path.with_name(f"{path.name}.md")


def _page(root: Path, source: Path) -> tuple[str, list[Path]]:
    """Return the page's Markdown with links rewritten for the site, and the linked files."""
    folder = source if source.is_dir() else source.parent
    linked: list[Path] = []

    def moved(found: re.Match[str]) -> str:
        if not found["target"]:
            return found[0]
        target = Path(os.path.normpath(folder / found["target"]))
        if not target.exists() or not target.is_relative_to(root):
            return found[0]
        if (target / "README.md").exists():
            target /= "README.md"
        linked.append(target)
        return f"]({os.path.relpath(_site_path(root, target), _site_path(root, source).parent)}"

    lines, fenced = [""], False
    for line in _markdown(root, source).splitlines(keepends=True):
        fenced ^= line.startswith("```")
        # Python-Markdown, unlike GitHub, needs an empty line between a paragraph and a list.
        if not fenced and line.startswith("- ") and lines[-1][:1] not in " -\n":
            lines.append("\n")
        lines.append(line if fenced else CODE_OR_LINK.sub(moved, line))
    return "".join(lines), linked


def _markdown(root: Path, source: Path) -> str:
    """Return Markdown for a path: a page unchanged, a folder as an index, other files as code."""
    if source.suffix == ".md":
        return source.read_text(encoding="utf-8")
    heading = f"# {source.relative_to(root)}\n\n"
    if source.is_dir():
        pages = sorted(source.glob("*.md"))
        return heading + "".join(f"- [{_title(page)}]({page.name})\n" for page in pages)
    return f"{heading}````{source.suffix[1:]}\n{source.read_text(encoding='utf-8')}\n````\n"


def _title(page: Path) -> str:
    return page.read_text(encoding="utf-8").partition("\n")[0].removeprefix("# ")
