"""Geometry of the report's bar charts, in percent of the plot, so that text is never scaled."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate

from gateway.features.reports.sections import IN_TIME, Section
from gateway.features.reports.tables import Row

MAX_INTERVALS = 5
"""The most intervals between the gridlines of an axis."""
MAX_MONTH_LABELS = 13


@dataclass(frozen=True)
class Segment:
    """The part of a bar that shows one series."""

    series: int
    start: float
    length: float


@dataclass(frozen=True)
class Chart:
    """The bars of a section's rows."""

    bars: list[tuple[Row, list[Segment]]]
    ticks: list[tuple[int, float]]
    """Each gridline's value and position."""
    label_every: int
    """The number of months from one axis label to the next."""


def chart_of(section: Section, rows: Sequence[Row]) -> Chart:
    """Scale the section's series to an axis that starts at zero and has whole-number gridlines."""
    spans = [_spans(section, row) for row in rows]
    largest = max((end for bar in spans for _, end in bar), default=0)
    ticks = _ticks(largest)
    scale = 100 / ticks[-1]
    bars = [
        [
            Segment(series, round(start * scale, 2), round((end - start) * scale, 2))
            for series, (start, end) in enumerate(bar)
            if end > start
        ]
        for bar in spans
    ]
    return Chart(
        bars=list(zip(rows, bars, strict=True)),
        ticks=[(tick, round(tick * scale, 2)) for tick in ticks],
        label_every=math.ceil(len(rows) / MAX_MONTH_LABELS),
    )


def _spans(section: Section, row: Row) -> list[tuple[float, float]]:
    values = [_value(row, name) for name in section.series]
    ends = list(accumulate(values)) if section.layout == "stacked" else values
    return list(zip([0, *ends], ends, strict=False))


def _value(row: Row, name: str) -> float:
    if name == IN_TIME:
        return _value(row, "with_utility") - _value(row, "overdue")
    return row.values[name] or 0


def _ticks(largest: float) -> range:
    """Return multiples of 1, 2 or 5 times a power of ten, from zero to at least `largest`."""
    least_step = max(1, largest / MAX_INTERVALS)
    power = 10 ** math.floor(math.log10(least_step))
    step = next(factor * power for factor in (1, 2, 5, 10) if factor * power >= least_step)
    return range(0, max(1, math.ceil(largest / step)) * step + 1, step)
