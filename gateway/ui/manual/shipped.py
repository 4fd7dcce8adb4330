"""The manual that comes with the portal: texts in three languages, their order, and the place in
them that explains each screen.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, get_args

import yaml

from gateway.settings import Portal
from gateway.ui.manual.chapter import Chapter, chapter_of
from services.chassis.i18n import LANGUAGES, Language

FOLDER = Path(__file__).with_name("chapters")


@dataclass(frozen=True)
class Group:
    """Chapters that belong together."""

    name: str
    title: Mapping[Language, str]
    roles: frozenset[str]
    """Whose work they are about; none: everybody's."""
    chapters: tuple[str, ...]


@lru_cache(maxsize=2)
def groups_of(portal: Portal) -> tuple[Group, ...]:
    """All chapters of a portal, in the order they are read."""
    return tuple(
        Group(name, each["title"], frozenset(each.get("roles", ())), tuple(each["chapters"]))
        for name, each in _read("contents.yaml")[portal].items()
    )


@lru_cache(maxsize=512)
def shipped_chapter(slug: str, language: Language) -> Chapter:
    """A chapter as it is written; raises FileNotFoundError for one that is not.

    In its file `# Title` is the first line, and the headings below stand a level lower.
    """
    source = (FOLDER / language / f"{slug}.md").read_text(encoding="utf-8")
    title, _, text = source.replace("\n##", "\n#").partition("\n")
    anchors = () if language == "nb" else tuple(shipped_chapter(slug, "nb").anchors.values())
    return chapter_of(slug, title.lstrip("# "), text, anchors=anchors)


@lru_cache(maxsize=1)
def homes() -> Mapping[str, tuple[Portal, str]]:
    """Portal and group of each chapter; of one that both portals have, the first."""
    found: dict[str, tuple[Portal, str]] = {}
    for portal in get_args(Portal):
        for group in groups_of(portal):
            for slug in group.chapters:
                found.setdefault(slug, (portal, group.name))
    return found


@lru_cache(maxsize=128)
def fingerprint(slug: str) -> str:
    """Changes when the chapter's text does, in any language; empty when none is shipped."""
    if slug not in homes():
        return ""
    files = [FOLDER / language / f"{slug}.md" for language in LANGUAGES]
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:16]


def shipped_picture(name: str) -> Path | None:
    """The file of a picture of the portal's screens; None for any other name."""
    return _pictures().get(name)


@lru_cache(maxsize=1)
def _pictures() -> Mapping[str, Path]:
    return {file.stem: file for file in (FOLDER / "pictures").glob("*.webp")}


def place_of(portal: Portal, route: str) -> str:
    """Where the manual explains the screen at a route, as `chapter#heading`.

    A form is explained where its page is: at the nearest route above it. Empty for what has no
    place, such as an address that does not exist.
    """
    screens = _screens()[portal]
    while route and route not in screens:
        route = route.rpartition("/")[0]
    return screens.get(route, "")


@lru_cache(maxsize=1)
def _screens() -> Mapping[Portal, Mapping[str, str]]:
    found: Mapping[Portal, Mapping[str, str]] = _read("screens.yaml")
    return found


def _read(name: str) -> Any:
    return yaml.safe_load((FOLDER / name).read_text(encoding="utf-8"))
