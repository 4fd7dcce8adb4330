"""Find what a later snapshot breaks for programs that were written against an earlier one."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Literal

from tests.releases.snapshot import Member, Members, Snapshot

Direction = Literal["input", "output"]
_CONTAINERS = re.compile(r"(?:\[\]|\{\})*")


def breaks(old: Snapshot, new: Snapshot) -> list[str]:
    """One line per incompatible change. Additions are compatible unless they are required."""
    return sorted(set(_Comparison(old, new).subjects()))


class _Comparison:
    def __init__(self, old: Snapshot, new: Snapshot) -> None:
        self._old, self._new = old, new
        self._compared: dict[tuple[str, str, Direction], list[str]] = {}

    def subjects(self) -> Iterator[str]:
        for subject, members in self._old.items():
            kind = subject.partition(" ")[0]
            if subject == "schema ProblemDocument":
                yield from self._schemas("ProblemDocument", "ProblemDocument", "output")
            elif kind == "schema":
                continue  # compared through the routes: a schema's name is not on the wire
            elif subject not in self._new:
                yield f"{subject}: removed"
            elif kind == "migration" and members != self._new[subject]:
                yield f"{subject}: edited"
            else:
                yield from self._members(subject, members, self._new[subject], "input")
        for subject in self._new.keys() - self._old.keys():
            if subject.startswith("setting ") and self._new[subject]["value"].required:
                yield f"{subject}: newly required"

    def _members(
        self, subject: str, old: Members, new: Members, direction: Direction
    ) -> Iterator[str]:
        for name, member in old.items():
            if name not in new:
                yield f"{subject}: {name} removed"
                continue
            returned = direction == "output" or name.startswith("returns.")
            if returned and member.required and not new[name].required:
                yield f"{subject}: {name} no longer always returned"
            where = f"{subject}: {name}"
            yield from self._types(where, member, new[name], "output" if returned else "input")
        if direction == "input":
            for name, member in new.items():
                if member.required and not old.get(name, Member()).required:
                    yield f"{subject}: {name} newly required"

    def _types(self, where: str, old: Member, new: Member, direction: Direction) -> Iterator[str]:
        if not old.types or not new.types:
            return
        for before in old.types:
            containers, item = _split(before)
            if not item.startswith("@"):
                if direction == "input" and not _covers(new.types, before):
                    yield f"{where} no longer accepts {before}"
            elif objects := [each for each in new.types if each.startswith(f"{containers}@")]:
                candidates = [before] if before in objects else sorted(objects)
                outcomes = [
                    self._schemas(item[1:], _split(each)[1][1:], direction) for each in candidates
                ]
                yield from min(outcomes, key=len)
            else:
                yield f"{where} is no longer {before}"
        if direction == "output":
            for after in new.types:
                if not _covers(_widened(old.types), after):
                    yield f"{where} may now be {after}"

    def _schemas(self, old: str, new: str, direction: Direction) -> list[str]:
        key = (old, new, direction)
        if key not in self._compared:
            self._compared[key] = []  # ends the recursion of a schema that contains itself
            before, after = self._old[f"schema {old}"], self._new[f"schema {new}"]
            self._compared[key] = list(self._members(f"schema {old}", before, after, direction))
        return self._compared[key]


def _split(alternative: str) -> tuple[str, str]:
    """`[]{}string` -> `[]{}` and `string`."""
    item = _CONTAINERS.sub("", alternative, count=1)
    return alternative.removesuffix(item), item


def _widened(types: frozenset[str]) -> frozenset[str]:
    """A response may gain enumeration values, and a union of objects may gain objects."""
    wider = {"'": "string", "@": "@"}
    return types | {
        containers + wider.get(item[0], item) for containers, item in map(_split, types)
    }


def _covers(types: frozenset[str], alternative: str) -> bool:
    """Whether every value of `alternative` is a value of one of `types`."""
    containers, item = _split(alternative)
    wider = {"'": "string", "@": "@"}.get(item[0], "number" if item == "integer" else item)
    anything = {containers[:end] + "any" for end in range(0, len(containers) + 1, 2)}
    if item.startswith("@"):
        anything.add(containers + "{}any")
    return not types.isdisjoint({alternative, containers + wider, *anything})
