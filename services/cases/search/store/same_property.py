"""Query for the other cases on a case's properties."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import cast, func, or_, select
from sqlalchemy.dialects.postgresql import TSQUERY

from services.cases.model import Case
from services.cases.store.access import visible
from services.cases.store.words import INDEXED_WORDS
from services.chassis.db.work import Work


def list_on_plots(
    work: Work, case_id: str, plots: Collection[str], limit: int
) -> tuple[list[Case], int]:
    """Return the newest other visible cases on any of the plots, and how many there are in all.

    `plots` holds values of `Property.plot`. Each is one token in the full-text index, which also
    covers free text; `property_text` excludes cases that only mention the plot.
    """
    if not plots:
        return [], 0
    tokens = cast(" | ".join(f"'{plot}'" for plot in plots), TSQUERY)
    matches = (
        select(Case.id, Case.submitted_at)
        .where(
            visible(work.actor),
            Case.id != case_id,
            INDEXED_WORDS.op("@@")(tokens),
            or_(*(Case.property_text.contains(f" {plot} ") for plot in plots)),
        )
        .cte()
        .prefix_with("MATERIALIZED")  # or PostgreSQL may scan all cases in order of submission
    )
    newest = (
        select(matches.c.id, func.count().over().label("total"))
        .order_by(matches.c.submitted_at.desc(), matches.c.id.desc())
        .limit(limit)
        .subquery()
    )
    rows = work.session.execute(
        select(Case, newest.c.total)
        .join(newest, newest.c.id == Case.id)
        .order_by(Case.submitted_at.desc(), Case.id.desc())
    ).all()
    return [case for case, _total in rows], rows[0].total if rows else 0
