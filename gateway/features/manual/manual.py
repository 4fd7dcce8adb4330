"""The user manual of one portal in one language, with a utility's customisations applied."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache

from gateway.features.manual.search import Hit, Index
from gateway.platform.manifests import manifests
from gateway.settings import Portal
from gateway.ui.manual.chapter import Chapter, chapter_of
from gateway.ui.manual.shipped import Group, chapter_locations, groups_of, shipped_chapter
from services.chassis.i18n import Language
from services.notify.contract.types.manual import ManualChapter


@dataclass(frozen=True)
class Part:
    """A titled group of related manual chapters."""

    name: str
    title: str
    roles: frozenset[str]
    chapters: tuple[Chapter, ...]


class Manual:
    """The searchable user manual of one portal in one language."""

    def __init__(self, parts: Sequence[Part], unlisted: Collection[str] = ()) -> None:
        """A chapter in `unlisted` opens by its link, but is not listed, searched or printed."""
        self.chapters = {each.slug: each for part in parts for each in part.chapters}
        self.parts = tuple(
            replace(part, chapters=chapters)
            for part in parts
            if (chapters := tuple(each for each in part.chapters if each.slug not in unlisted))
        )
        self.listed = [each for part in self.parts for each in part.chapters]

    def search(self, question: str) -> list[Hit]:
        """Return the sections that match a question, best first."""
        return self._index.search(question)

    def parts_for(self, roles: frozenset[str]) -> list[Part]:
        """Return the chapter groups, with those relevant to the given roles first."""
        return sorted(
            self.parts, key=lambda part: bool(part.roles) and roles.isdisjoint(part.roles)
        )

    @cached_property
    def _index(self) -> Index:
        return Index(self.listed)


@lru_cache(maxsize=32)
def shipped_manual(portal: Portal, language: Language, off: frozenset[str] = frozenset()) -> Manual:
    """Return the built-in manual, without a utility's customisations."""
    return manual_with([], portal, language, off)


def manual_with(
    own: Iterable[ManualChapter],
    portal: Portal,
    language: Language,
    off: frozenset[str] = frozenset(),
) -> Manual:
    """Build a manual in which a utility's own chapters replace or extend the built-in ones.

    `off` has the features that the utility lacks, and the case types it does not offer, with their
    chapters.
    """
    written = {each.slug: each for each in own}
    groups = groups_of(portal)
    added = [
        each
        for each in written.values()
        if each.portal == portal and each.slug not in chapter_locations()
    ]
    known = {group.name for group in groups}

    def chapters(group: Group) -> Iterator[Chapter]:
        for slug in group.chapters:
            replaced = written.get(slug)
            yield read(replaced, language) if replaced else shipped_chapter(slug, language, off)
        for each in added:
            if group.name == each.part or (each.part not in known and group is groups[0]):
                yield read(each, language)

    parts = [Part(x.name, x.title[language], x.roles, tuple(chapters(x))) for x in groups]
    entries = (entry for each in manifests() for entry in each.chapters)
    return Manual(parts, {x.slug for x in entries if x.module in off or x.slug in off})


def read(written: ManualChapter, language: Language) -> Chapter:
    """Return an editor's chapter in the given language, falling back to bokmål."""

    def in_language(each: Language) -> Chapter:
        return chapter_of(
            written.slug,
            written.title.get(each) or written.title.get("nb", ""),
            written.text.get(each) or written.text.get("nb", ""),
            asked_as=written.asked_as.get(each) or written.asked_as.get("nb", ""),
            anchors=() if each == "nb" else tuple(in_language("nb").anchors.values()),
        )

    return replace(in_language(language), written_at=written.written_at, files=tuple(written.files))
