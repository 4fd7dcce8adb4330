"""The days that a finished handling round spent in each stage.

`_DERIVED` is the only definition of the stages. It reads the case's history and its requests for
opinions, which no longer change for a finished round. `store_missing` caches its result in
`handling_round`, and `ANSWERED` derives what is not cached yet, so figures never lag.
"""

from __future__ import annotations

from sqlalchemy import Date, Integer, bindparam, column, text
from sqlalchemy.orm import Session

from services.cases.domain.statuses import UNANSWERED

BATCH = 2000

# For the round `r`. Each day has one stage. A registered letter counts from its day of receipt, and
# a paper or imported case that nobody has taken waits from the start of its round.
_DERIVED = """
SELECT coalesce(sum(upper(days) - lower(days) - asked) FILTER (WHERE status = 'received'), 0)
        AS untaken_days,
    coalesce(sum(asked) FILTER (WHERE status IN ('received', 'in_progress', 'supplemented')), 0)
        AS opinion_days,
    coalesce(sum(upper(days) - lower(days)) FILTER (WHERE status = 'awaiting_approval'), 0)
        AS approval_days
FROM (
    SELECT status, daterange(day, lead(day) OVER (ORDER BY sequence))
        * daterange(r.started_on, greatest(r.started_on, r.ended_on)) AS days
    FROM (
        SELECT sequence, status, max(CASE
            WHEN sequence = r.sequence AND status = 'received' THEN r.started_on
            ELSE coalesce(CAST(facts ->> 'received_on' AS date),
                CAST(at AT TIME ZONE 'Europe/Oslo' AS date)) END) OVER (ORDER BY sequence) AS day
        FROM (
            SELECT sequence, status, at, facts, lag(status) OVER (ORDER BY sequence) AS before
            FROM case_history WHERE case_id = r.case_id AND sequence >= r.sequence) AS entry
        WHERE status IS DISTINCT FROM before) AS change) AS span
CROSS JOIN (
    SELECT range_agg(daterange(CAST(asked_at AT TIME ZONE 'Europe/Oslo' AS date),
        CAST(closed_at AT TIME ZONE 'Europe/Oslo' AS date))) AS open_days
    FROM opinion WHERE case_id = r.case_id) AS opinions
CROSS JOIN LATERAL (
    SELECT CAST(coalesce(sum(upper(part) - lower(part)), 0) AS integer) AS asked
    FROM unnest(open_days * datemultirange(days)) AS part) AS overlap
"""
_IN_PERIOD = (
    "r.utility = :utility AND r.ended_on BETWEEN :since AND :until"
    " AND r.outcome <> ALL(:unanswered)"
)
_ANSWERED = f"""
SELECT case_id, within_deadline, total, untaken, firm, opinion, approval,
    total - untaken - firm - opinion - approval AS handling
FROM (
    SELECT case_id, within_deadline, ended_on - started_on AS total, firm_days AS firm,
        untaken_days AS untaken, opinion_days AS opinion, approval_days AS approval
    FROM handling_round AS r WHERE {_IN_PERIOD} AND untaken_days IS NOT NULL
    UNION ALL
    SELECT case_id, within_deadline, ended_on - started_on, firm_days,
        CAST(d.untaken_days AS integer), CAST(d.opinion_days AS integer),
        CAST(d.approval_days AS integer)
    FROM handling_round AS r CROSS JOIN LATERAL ({_DERIVED}) AS d
    WHERE {_IN_PERIOD} AND r.untaken_days IS NULL) AS staged
"""  # noqa: S608 - joins constants
ANSWERED = (
    text(_ANSWERED)
    .bindparams(
        bindparam("since", type_=Date),
        bindparam("until", type_=Date),
        unanswered=sorted(UNANSWERED),
    )
    .columns(
        column("case_id"),
        column("within_deadline"),
        *(
            column(days, Integer)
            for days in ("total", "untaken", "firm", "opinion", "approval", "handling")
        ),
    )
    .subquery("answered")
)
"""The rounds that `utility` answered from `since` to `until`, with a column for each stage."""
_STORE = text(f"""
UPDATE handling_round AS r SET (untaken_days, opinion_days, approval_days) = ({_DERIVED})
WHERE (case_id, sequence) IN (
    SELECT case_id, sequence FROM handling_round
    WHERE ended_on IS NOT NULL AND untaken_days IS NULL
    ORDER BY ended_on DESC LIMIT :limit FOR UPDATE SKIP LOCKED)
RETURNING 1
""")  # noqa: S608 - joins constants


def store_missing(session: Session) -> int:
    """Cache the stages of a batch of finished rounds, latest first. Returns their number."""
    return len(session.execute(_STORE, {"limit": BATCH}).all())
