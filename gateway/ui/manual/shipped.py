"""The built-in manual: its chapters in three languages, their order, and each page's help link."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, lru_cache
from pathlib import Path
from typing import get_args

import yaml

from gateway.platform.manifests import manifests
from gateway.platform.resources import GATEWAY
from gateway.settings import Portal
from gateway.ui.manual.chapter import Chapter, chapter_of
from services.chassis.i18n import LANGUAGES, Language

FOLDER = Path(__file__).parent
_CONDITIONAL = re.compile(r"\[\[(!?)(\w{1,30}):((?:[^\[\]]|\[[^\[\]]*\])*)\]\]")


@dataclass(frozen=True)
class Group:
    """A group of related chapters in the table of contents."""

    name: str
    title: Mapping[Language, str]
    roles: frozenset[str]
    """The roles that the chapters are meant for; empty means all users."""
    chapters: tuple[str, ...]


@lru_cache(maxsize=2)
def groups_of(portal: Portal) -> tuple[Group, ...]:
    """Return a portal's chapter groups, in reading order."""
    groups = yaml.safe_load((FOLDER / "groups.yaml").read_text("utf-8"))[portal]
    slugs: dict[str, list[str]] = {name: [] for name in groups}
    entries = (x for each in manifests() for x in each.chapters if x.portal == portal)
    for entry in sorted(entries, key=lambda x: x.position):
        slugs[entry.group].append(entry.slug)
    return tuple(
        Group(name, each["title"], frozenset(each.get("roles", ())), tuple(slugs[name]))
        for name, each in groups.items()
    )


def chapter_file(slug: str, language: Language) -> Path:
    """Find a chapter in the features' `chapters` folders. Raises KeyError."""
    return _chapter_files(language)[slug]


@cache
def _chapter_files(language: Language) -> Mapping[str, Path]:
    return {file.stem: file for file in GATEWAY.glob(f"features/*/chapters/{language}/*.md")}


@lru_cache(maxsize=512)
def shipped_chapter(slug: str, language: Language, off: frozenset[str] = frozenset()) -> Chapter:
    """Load a built-in chapter for a portal that lacks `off`. Raises KeyError for an unknown slug.

    The file's first line is `# Title`; the other headings are promoted one level. `[[news:text]]`
    is shown only with that module, case type or `sms`, and `[[!news:text]]` only without it.
    """
    source = chapter_file(slug, language).read_text(encoding="utf-8")
    source = _CONDITIONAL.sub(lambda x: x[3] if (x[2] in off) == bool(x[1]) else "", source)
    title, _, text = source.replace("\n##", "\n#").partition("\n")
    anchors = () if language == "nb" else tuple(shipped_chapter(slug, "nb", off).anchors.values())
    return chapter_of(slug, title.lstrip("# "), text, anchors=anchors)


@lru_cache(maxsize=1)
def conditional_case_types() -> Mapping[str, frozenset[str]]:
    """Return, for each chapter, the codes of the case types on which parts of it depend."""
    found = {
        slug: _CONDITIONAL.findall(file.read_text("utf-8"))
        for slug, file in _chapter_files("nb").items()
    }
    return {slug: frozenset(x[1] for x in parts if x[1].isupper()) for slug, parts in found.items()}


@lru_cache(maxsize=1)
def chapter_locations() -> Mapping[str, tuple[Portal, str]]:
    """Return each chapter's portal and group. A chapter in both portals gets the first."""
    found: dict[str, tuple[Portal, str]] = {}
    for portal in get_args(Portal):
        for group in groups_of(portal):
            for slug in group.chapters:
                found.setdefault(slug, (portal, group.name))
    return found


@lru_cache(maxsize=128)
def fingerprint(slug: str) -> str:
    """Return a hash of a built-in chapter in all languages; empty if there is no such chapter."""
    if slug not in chapter_locations():
        return ""
    files = [chapter_file(slug, language) for language in LANGUAGES]
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:16]


def shipped_picture(name: str) -> Path | None:
    """Return the path of a built-in screenshot; None for an unknown name."""
    return _pictures().get(name)


@lru_cache(maxsize=1)
def _pictures() -> Mapping[str, Path]:
    return {file.stem: file for file in (FOLDER / "pictures").glob("*.webp")}


def section_for_route(portal: Portal, route: str) -> str:
    """Return the manual section for a route, as `chapter#heading`; empty if there is none.

    A route without an entry, such as a form's action, uses its nearest parent's.
    """
    screens = _screens(portal)
    while route and route not in screens:
        route = route.rpartition("/")[0]
    return screens.get(route, "")


@cache
def _screens(portal: Portal) -> Mapping[str, str]:
    return dict(link for each in manifests() for link in each.help.get(portal, {}).items())
