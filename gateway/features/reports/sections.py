"""The sections of the report page: which figures each one tabulates and draws."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from gateway.features.reports.tables import SHARE

SectionName = Literal[
    "volumes",
    "times",
    "deadlines",
    "types",
    "split",
    "age",
    "zone",
    "person",
    "orders",
    "incidents",
    "severity",
]
Layout = Literal["beside", "stacked", "overlaid"]
"""How a row's series share a bar: next to each other, end to end, or all from zero."""


@dataclass(frozen=True)
class Section:
    """A chart with its table."""

    name: SectionName
    group: str
    """The key of its table in `tables_of`."""
    columns: tuple[str, ...]
    series: tuple[str, ...]
    """The figures to draw. Overlaid series are listed smallest first."""
    layout: Layout = "stacked"


IN_TIME = "not_overdue"
"""A series without a column: the cases with the utility that are not overdue."""
_TIMES = ("median_days", "p90_days")
_SPLIT = ("utility_mean_days", "firm_mean_days")
_BACKLOG = ("cases", "with_utility", "overdue", "with_firm", "oldest_days")
_WAITING = (IN_TIME, "with_firm", "overdue")
_INCIDENTS = ("incidents", "median_minutes_to_taken", "p90_minutes_to_taken")

CHAPTERS: dict[str, tuple[Section, ...]] = {
    "cases": (
        Section(
            "volumes",
            "month",
            ("received", "answered", "unanswered"),
            ("received", "answered"),
            "beside",
        ),
        Section("times", "month", ("answered", *_TIMES), _TIMES, "overlaid"),
        Section("deadlines", "month", ("within_deadline", "after_deadline", SHARE), (SHARE,)),
        Section("types", "type", ("received", "answered", *_TIMES, SHARE), _TIMES, "overlaid"),
        Section("split", "type", (*_SPLIT, "utility_median_days", "utility_p90_days"), _SPLIT),
    ),
    "backlog": (
        Section("age", "age", _BACKLOG, _WAITING),
        Section("zone", "zone", _BACKLOG, _WAITING),
        Section("person", "person", _BACKLOG, _WAITING),
    ),
    "orders": (
        Section(
            "orders",
            "order",
            (
                *("placed", "urgent", "carried_out", "open", "called_off", "wasted_trips"),
                "median_days_to_work",
            ),
            ("carried_out", "open", "called_off"),
        ),
    ),
    "incidents": (
        Section("incidents", "incident_month", _INCIDENTS, ("incidents",)),
        Section("severity", "severity", _INCIDENTS, ("incidents",)),
    ),
}
MODULE_OF_CHAPTER = {"orders": "orders", "incidents": "duty_centre"}
SECTIONS = {each.name: each for chapter in CHAPTERS.values() for each in chapter}
