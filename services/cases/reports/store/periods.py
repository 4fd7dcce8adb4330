"""The key figures and stages of a period."""

from __future__ import annotations

from collections import Counter
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.cases.contract.types.enums import Figure
from services.cases.contract.types.reports import PeriodFigures, StageFigures
from services.cases.reports.rules import percentile, ratio
from services.cases.store.figures import AMONG_ANSWERED, PARTS, STAGES
from services.cases.store.stages import ANSWERED

_BY_DAYS = select(
    ANSWERED.c.total,
    *(func.count().filter(each).label(name) for name, each in AMONG_ANSWERED.items()),
    *(func.sum(ANSWERED.c[stage]).label(f"{stage}_days") for stage in STAGES),
).group_by(ANSWERED.c.total)


def count(session: Session, utility: str, since: date, until: date) -> PeriodFigures:
    """Return the figures of an inclusive period."""
    period = {"utility": utility, "since": since, "until": until}
    sums, cases_by_days = Counter[str](), Counter[int]()
    for row in session.execute(_BY_DAYS, period).mappings():
        sums.update(dict(row))
        cases_by_days[row["total"]] = row["answered"]

    def rounds(figure: Figure) -> int:
        counts = (part.with_only_columns(func.count()) for part in PARTS[figure])
        return sum(session.execute(each, period).scalar_one() for each in counts)

    return PeriodFigures(
        since=since,
        until=until,
        received=rounds("received"),
        answered=sums["answered"],
        after_deadline=sums["after_deadline"],
        backlog=rounds("backlog"),
        mean_days=ratio(sum(sums[f"{stage}_days"] for stage in STAGES), sums["answered"], 2),
        median_days=percentile(cases_by_days, 50),
        p90_days=percentile(cases_by_days, 90),
        stages=[
            StageFigures(
                stage=stage,
                cases=sums[stage],
                mean_days=ratio(sums[f"{stage}_days"], sums["answered"], 2),
            )
            for stage in STAGES
        ],
    )
