"""Types for reports on handling times. docs/behaviour/reports.md defines each figure.

Durations are whole calendar days between dates in Oslo. Percentiles use the nearest rank.
"""

from __future__ import annotations

from datetime import date

from services.cases.contract.types.enums import HandlingStage, OrderKind, Texts
from services.chassis.messages import Message


class HandlingFigures(Message):
    """Volumes and handling times. Times are over the answered cases, and None if there are none."""

    received: int
    """Cases received or reopened in the period."""
    answered: int
    """Cases that the utility decided, acknowledged or otherwise answered in the period."""
    unanswered: int
    """Cases that the firm withdrew, or that were closed because the firm did not reply."""
    median_days: int | None
    p90_days: int | None
    utility_median_days: int | None
    """Median handling time without the days spent waiting for the firm."""
    utility_p90_days: int | None
    utility_mean_days: float | None
    firm_mean_days: float | None
    """Mean wait for answers to deficiency letters. The two means add up to the mean total."""
    within_deadline: int
    after_deadline: int
    within_deadline_share: float | None
    """The share of answers that met their deadline, from 0 to 1."""


class MonthFigures(HandlingFigures):
    """The figures of one month, or of the part of it that is in the period."""

    month: date
    """The first day of the month."""


class TypeFigures(HandlingFigures):
    """The figures of one case type."""

    type: str
    type_title: Texts


class BacklogFigures(Message):
    """Counts of cases that are received and not yet answered."""

    cases: int
    with_utility: int
    with_firm: int
    """Cases that wait for the firm's answer to a deficiency letter."""
    overdue: int
    """Cases with the utility whose deadline has passed."""
    oldest_days: int | None


class BacklogOfAge(BacklogFigures):
    """The backlog within an inclusive range of days since receipt or reopening."""

    from_days: int
    to_days: int | None


class BacklogOfGroup(BacklogFigures):
    """The backlog of one zone or caseworker."""

    id: str
    """The zone's code or the person's id; empty for cases without one."""
    name: str


class Backlog(Message):
    """The backlog on the day of the report, whatever its period."""

    on: date
    total: BacklogFigures
    by_age: list[BacklogOfAge]
    by_zone: list[BacklogOfGroup]
    by_person: list[BacklogOfGroup]


class OrderFigures(Message):
    """The work orders of one kind that were placed in the period, by their current status."""

    kind: OrderKind
    label: Texts
    placed: int
    urgent: int
    carried_out: int
    called_off: int
    """Orders that the firm cancelled or the utility rejected."""
    open: int
    wasted_trips: int
    median_days_to_work: int | None
    """Median days from the order to the booked day, over the orders carried out."""


class StageFigures(Message):
    """The time that a period's answered cases spent in one stage."""

    stage: HandlingStage
    cases: int
    """The answered cases that spent at least one day in the stage."""
    mean_days: float | None
    """The mean over all answered cases, so that the stages add up to the mean handling time."""


class PeriodFigures(Message):
    """The key figures and stages of an inclusive period."""

    since: date
    until: date
    received: int
    answered: int
    after_deadline: int
    backlog: int
    """Cases that were received and not answered at the end of the period."""
    mean_days: float | None
    median_days: int | None
    p90_days: int | None
    stages: list[StageFigures]


class CaseReport(Message):
    """Volumes, handling times, backlog and orders for an inclusive period."""

    since: date
    until: date
    training: bool
    """Whether this is a training utility, whose cases are not counted."""
    total: HandlingFigures
    by_month: list[MonthFigures]
    by_type: list[TypeFigures]
    backlog: Backlog
    orders: list[OrderFigures]
    periods: list[PeriodFigures] = []
    """The period, and the same days a year earlier. Empty for a training utility."""


class TypicalHandlingTime(Message):
    """Days from receipt to answer, including waits for the firm, over the past 365 days."""

    cases: int
    median_days: int
    p90_days: int


class CaseTiming(Message):
    """Dates and durations of one case. Durations are of its latest handling, up to today."""

    decided_on: date | None = None
    closed_on: date | None = None
    utility_days: int | None = None
    firm_days: int | None = None
    within_deadline: bool | None = None
    charged_ore: int = 0
    """As in `CaseView`."""


class CaseTimings(Message):
    """Timings by case id."""

    items: dict[str, CaseTiming]
