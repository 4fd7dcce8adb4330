"""Merging of PDF structure trees, so that a merged PDF stays accessible to screen readers.

The structure tree (ISO 32000-1, 14.7) marks headings, lists and tables. Pages and their objects
refer to it by number. Each source numbers from 0, so the numbers must be offset.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from pikepdf import Array, Dictionary, Name, NumberTree, Page, Pdf

_NUMBERS = (Name.StructParents, Name.StructParent)


class Structure:
    """Builder of a merged PDF's structure tree."""

    def __init__(self, whole: Pdf) -> None:
        self._whole = whole
        self._root = whole.make_indirect(
            Dictionary(Type=Name.StructTreeRoot, K=Array(), RoleMap=Dictionary())
        )
        self._parents: list[Any] = []
        """The parent tree's entries: alternating keys and their structure elements."""
        self._next = 0

    def add(self, source: Pdf, pages: list[Page], title: str) -> None:
        """Merge a source's structure after its pages were copied.

        Untagged pages are tagged one by one.
        """
        tree = source.Root.get(Name.StructTreeRoot)
        if tree is None or Name.ParentTree not in tree or self._has_conflicting_roles(tree):
            for page in pages:
                self.describe(page, title)
            return
        copied = self._whole.copy_foreign(tree if tree.is_indirect else source.make_indirect(tree))
        self._adopt(copied, source.Root.get(Name.Lang))
        first, seen = self._next, set[tuple[int, int]]()
        for number, elements in NumberTree(copied.ParentTree).items():
            self._parents += [first + number, elements]
            self._next = first + number + 1
        for page in pages:
            for each in _numbered(page.obj, seen):
                for name in _NUMBERS:
                    if name in each:
                        each[name] = first + int(each[name])

    def describe(self, page: Page, title: str) -> None:
        """Tag an untagged page as one paragraph, or as a figure with `title` as alternative
        text.
        """
        is_text = Name.Font in page.resources
        kind = "P" if is_text else "Figure"
        element = self._whole.make_indirect(
            Dictionary(Type=Name.StructElem, S=Name(f"/{kind}"), P=self._root, Pg=page.obj, K=0)
        )
        if not is_text:
            element.Alt = title
        page.contents_add(f"/{kind} <</MCID 0>> BDC".encode(), prepend=True)
        page.contents_add(b"EMC")
        page.obj.StructParents = self._next
        self._parents += [self._next, Array([element])]
        self._next += 1
        self._root.K.append(element)

    def finish(self) -> None:
        """Attach the finished structure tree to the PDF."""
        first = self._root.K[0] if len(self._root.K) else Dictionary()
        if Name.Lang in first:
            self._whole.Root.Lang = str(first.Lang)
        self._root.ParentTree = Dictionary(Nums=Array(self._parents))
        self._root.ParentTreeNextKey = self._next
        self._whole.Root.StructTreeRoot = self._root
        self._whole.Root.MarkInfo = Dictionary(Marked=True)

    def _has_conflicting_roles(self, tree: Any) -> bool:
        """Return whether the tree's role map conflicts with that of an earlier document."""
        known, roles = self._root.RoleMap, tree.get(Name.RoleMap, Dictionary())
        return any(name in known and known[name] != role for name, role in roles.items())

    def _adopt(self, copied: Any, language: Any) -> None:
        elements = copied.get(Name.K, Array())
        for element in elements if isinstance(elements, Array) else [elements]:
            element.P = self._root
            if language is not None and Name.Lang not in element:
                element.Lang = str(language)
            self._root.K.append(element)
        for name, role in copied.get(Name.RoleMap, Dictionary()).items():
            self._root.RoleMap[name] = role


def _numbered(holder: Any, seen: set[tuple[int, int]]) -> Iterator[Any]:
    """Yield a page, its XObjects and its annotations recursively, each once."""
    if holder.objgen in seen:
        return
    if holder.is_indirect:
        seen.add(holder.objgen)
    yield holder
    resources = holder.get(Name.Resources, Dictionary())
    for drawn in resources.get(Name.XObject, Dictionary()).values():
        yield from _numbered(drawn, seen)
    for link in holder.get(Name.Annots, Array()):
        yield from _numbered(link, seen)
