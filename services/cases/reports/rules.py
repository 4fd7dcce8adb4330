"""Figures calculated from counts of cases per number of days."""

from __future__ import annotations

from calendar import isleap
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from itertools import accumulate

from services.cases.contract.types.reports import BacklogFigures, HandlingFigures
from services.chassis.norway import add_months

AGE_RANGES = ((0, 7), (8, 14), (15, 30), (31, 60), (61, 90), (91, None))
"""The backlog's age groups, as inclusive ranges of days."""


@dataclass
class Tally:
    """The counts of one month or case type."""

    received: int = 0
    unanswered: int = 0
    within_deadline: int = 0
    after_deadline: int = 0
    total_days: Counter[int] = field(default_factory=Counter)
    """The number of answered cases per handling time."""
    utility_days: Counter[int] = field(default_factory=Counter)

    def __add__(self, other: Tally) -> Tally:
        return Tally(**{name: own + getattr(other, name) for name, own in vars(self).items()})

    def figures(self) -> HandlingFigures:
        """Calculate the percentiles, means and share."""
        answered, utility_sum = self.total_days.total(), _sum(self.utility_days)
        with_deadline = self.within_deadline + self.after_deadline
        return HandlingFigures(
            received=self.received,
            answered=answered,
            unanswered=self.unanswered,
            median_days=percentile(self.total_days, 50),
            p90_days=percentile(self.total_days, 90),
            utility_median_days=percentile(self.utility_days, 50),
            utility_p90_days=percentile(self.utility_days, 90),
            utility_mean_days=ratio(utility_sum, answered, 2),
            firm_mean_days=ratio(_sum(self.total_days) - utility_sum, answered, 2),
            within_deadline=self.within_deadline,
            after_deadline=self.after_deadline,
            within_deadline_share=ratio(self.within_deadline, with_deadline, 4),
        )


def percentile(cases_by_days: Counter[int], percent: int) -> int | None:
    """Return the fewest days within which at least `percent` % of the cases were answered."""
    days, needed = sorted(cases_by_days), percent * cases_by_days.total()
    so_far = accumulate(cases_by_days[each] for each in days)
    return next((each for each, n in zip(days, so_far, strict=True) if 100 * n >= needed), None)


def months(since: date, until: date) -> Iterator[date]:
    """Yield the first day of each month that overlaps the period."""
    month = since.replace(day=1)
    while month <= until:
        yield month
        month = add_months(month, 1)


def year_before(since: date, until: date) -> tuple[date, date]:
    """Return the same period a year earlier. One that ends with February includes a leap day."""
    if (until.month, until.day) == (2, 28) and not isleap(until.year):
        return add_months(since, -12), date(until.year - 1, 3, 1) - timedelta(days=1)
    return add_months(since, -12), add_months(until, -12)


def add_up(parts: Iterable[BacklogFigures]) -> BacklogFigures:
    """Combine disjoint parts of the backlog."""
    parts = list(parts)
    return BacklogFigures(
        cases=sum(part.cases for part in parts),
        with_utility=sum(part.with_utility for part in parts),
        with_firm=sum(part.with_firm for part in parts),
        overdue=sum(part.overdue for part in parts),
        oldest_days=max((part.oldest_days or 0 for part in parts), default=None),
    )


def _sum(cases_by_days: Counter[int]) -> int:
    return sum(days * cases for days, cases in cases_by_days.items())


def ratio(part: int, whole: int, decimals: int) -> float | None:
    """Return the rounded quotient, or None if `whole` is 0."""
    return round(part / whole, decimals) if whole else None
