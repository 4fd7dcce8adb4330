"""Query for the other cases on a case's properties."""

from __future__ import annotations

from collections.abc import Collection
from functools import cache

from sqlalchemy import Select, Text, and_, any_, bindparam, cast, func, select
from sqlalchemy.dialects.postgresql import ARRAY, TSQUERY

from services.cases.model import Case
from services.cases.store import list_rows
from services.cases.store.access import Side, parameters, side_of, visible_to
from services.cases.store.list_rows import ListedCase
from services.cases.store.words import INDEXED_WORDS
from services.chassis.db.work import Work

ON_PLOTS = and_(
    INDEXED_WORDS.op("@@")(cast(bindparam("tokens", type_=Text), TSQUERY)),
    Case.property_text.like(any_(bindparam("patterns", type_=ARRAY(Text)))),
)
"""Matches the cases on any of the plots in `plot_parameters`.

Each plot is one token in the full-text index, which also covers free text; `property_text` excludes
cases that only mention the plot.
"""


def plot_parameters(plots: Collection[str]) -> dict[str, object]:
    """Return the parameters of `ON_PLOTS` for values of `Property.plot`."""
    return {
        "tokens": " | ".join(f"'{plot}'" for plot in plots),
        "patterns": [f"% {plot} %" for plot in plots],
    }


def list_on_plots(
    work: Work, case_id: str, plots: Collection[str], limit: int
) -> tuple[list[ListedCase], int]:
    """Return the newest other visible cases on any of the plots, and how many there are in all."""
    if not plots:
        return [], 0
    requested = {
        **parameters(work.actor),
        **plot_parameters(plots),
        "case_id": case_id,
        "limit": limit,
    }
    newest = work.session.execute(_newest(side_of(work.actor)), requested).all()
    return list_rows.read(work, [row.id for row in newest]), newest[0].total if newest else 0


@cache
def _newest(side: Side) -> Select[str, int]:
    matches = (
        select(Case.id, Case.submitted_at)
        .where(visible_to(side), Case.id != bindparam("case_id"), ON_PLOTS)
        .cte()
        .prefix_with("MATERIALIZED")  # or PostgreSQL may scan all cases in order of submission
    )
    return (
        select(matches.c.id, func.count().over().label("total"))
        .order_by(matches.c.submitted_at.desc(), matches.c.id.desc())
        .limit(bindparam("limit"))
    )
