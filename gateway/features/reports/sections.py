"""The sections of the report page: which figures each one tabulates and draws."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from gateway.features.reports.tables import SHARE

SectionName = Literal[
    "months",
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
Layout = Literal["stacked", "overlaid"]
"""How a row's series share a bar: end to end, or all from zero."""


@dataclass(frozen=True)
class Section:
    """A table, with a chart if it has series."""

    name: SectionName
    group: str
    """The key of its table in `tables_of`."""
    columns: tuple[str, ...]
    series: tuple[str, ...] = ()
    """The figures to draw. Overlaid series are listed smallest first."""
    layout: Layout = "stacked"


IN_TIME = "not_overdue"
"""A series without a column: the cases with the utility that are not overdue."""
_TIMES = ("median_days", "p90_days")
_BACKLOG = ("cases", "with_utility", "overdue", "with_firm", "oldest_days")
_WAITING = (IN_TIME, "with_firm", "overdue")
_ORDERS = (
    *("placed", "urgent", "carried_out", "open", "called_off", "wasted_trips"),
    "median_days_to_work",
)
_INCIDENTS = (
    *("incidents", "median_minutes_to_taken", "p90_minutes_to_taken"),
    *("median_minutes_to_water_off", "median_minutes_without_water"),
)
_HANDLED = ("received", "answered", *_TIMES, SHARE)
_SPLIT = ("utility_mean_days", "firm_mean_days", "utility_median_days", "utility_p90_days")

CHAPTERS: dict[str, tuple[Section, ...]] = {
    "saker": (
        Section("months", "month", _HANDLED, _TIMES, "overlaid"),
        Section("types", "type", _HANDLED),
    ),
    "restanse": (
        Section("age", "age", _BACKLOG, _WAITING),
        Section("zone", "zone", _BACKLOG),
        Section("person", "person", _BACKLOG),
    ),
    "mangler": (),
    "bestillinger": (Section("orders", "order", _ORDERS),),
    "hendelser": (
        Section("severity", "severity", _INCIDENTS),
        Section("incidents", "incident_month", _INCIDENTS),
    ),
}
"""The page's tabs, by their value of `vis`. That of deficiencies has a query of its own."""
MODULE_OF_CHAPTER = {"bestillinger": "orders", "hendelser": "duty_centre"}
_ONLY_EXPORTED = (
    Section("volumes", "month", ("received", "answered", "unanswered")),
    Section("times", "month", ("answered", *_TIMES)),
    Section("deadlines", "month", ("within_deadline", "after_deadline", SHARE)),
    Section("split", "type", _SPLIT),
)
SECTIONS = {each.name: each for part in (*CHAPTERS.values(), _ONLY_EXPORTED) for each in part}
