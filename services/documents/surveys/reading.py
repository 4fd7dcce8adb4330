"""What a survey file says, whatever its format."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from math import isfinite
from typing import Any

MOST_OF_A_KIND = 10
"""Lines named for one kind of fault; how many more there are is told with the last."""
LONGEST_NUMBER = 30


@dataclass
class Fault:
    """What is wrong; `line` counts from 1 and is None for what the whole file lacks."""

    line: int | None
    code: str
    facts: dict[str, Any]
    more: int = 0
    """Further lines with the same fault."""


@dataclass(frozen=True, slots=True)
class Point:
    """A measured point, in metres of the file's coordinate system."""

    line: int
    east: float
    north: float
    height: float | None
    code: str = ""
    """What the surveyor calls the object."""


@dataclass(frozen=True, slots=True)
class Line:
    """Points measured along something, in order."""

    line: int
    code: str
    points: list[Point]


@dataclass
class Reading:
    """The objects of a file in its order, and what was wrong with how it is written."""

    coordinate_system: int | None = None
    """EPSG code; None when the file names none that we know."""
    unknown_system: str = ""
    """How it names one that we do not know."""
    stopped_early: bool = False
    """The reader gave up at a fault: what seems to be missing may stand behind it."""
    points: list[Point] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    _told: Counter[str] = field(default_factory=Counter)

    def add_fault(self, code: str, line: int | None = None, **facts: Any) -> None:
        """Name the line, or count it when enough of its kind are named."""
        self._told[code] += 1
        if self._told[code] <= MOST_OF_A_KIND:
            self.faults.append(Fault(line, code, facts))

    def ordered_faults(self) -> list[Fault]:
        """What the whole file lacks, then line by line."""
        last = {fault.code: fault for fault in self.faults}
        for code, fault in last.items():
            fault.more = max(0, self._told[code] - MOST_OF_A_KIND)
        return sorted(self.faults, key=lambda fault: fault.line or 0)

    def every_point(self) -> list[Point]:
        """Those that stand alone and those of lines."""
        return [*self.points, *(point for line in self.lines for point in line.points)]


def number(text: str) -> float | None:
    """The number, as formats write it: a point before decimals, no `nan`, no `1_000`."""
    if len(text) > LONGEST_NUMBER or "_" in text:
        return None
    try:
        value = float(text)
    except ValueError:
        return None
    return value if isfinite(value) else None
