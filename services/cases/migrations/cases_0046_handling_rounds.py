"""Handling rounds for reports, derived from the stored histories of existing cases."""

from datetime import timedelta

from alembic import op
from sqlalchemy import text

from services.chassis.norway import is_working_day

revision = "cases_0046"
down_revision = "cases_0045"
branch_labels = None
depends_on = None

TABLES = """
CREATE TABLE handling_round (
    case_id text NOT NULL,
    sequence integer NOT NULL,
    utility text NOT NULL,
    type text NOT NULL,
    started_on date NOT NULL,
    ended_on date,
    outcome text,
    firm_days integer NOT NULL,
    paused_on date,
    within_deadline boolean,
    CONSTRAINT pk_handling_round PRIMARY KEY (case_id, sequence)
);
CREATE TABLE published_handling_time (
    utility text NOT NULL,
    type text NOT NULL,
    cases integer NOT NULL,
    median_days integer NOT NULL,
    p90_days integer NOT NULL,
    CONSTRAINT pk_published_handling_time PRIMARY KEY (utility, type)
)
"""
# The last two statements lock tables that the running services write, so they follow the backfill.
CONSTRAINTS = """
CREATE INDEX ix_handling_round_started ON handling_round (utility, started_on) INCLUDE (type);
CREATE INDEX ix_handling_round_ended ON handling_round (utility, ended_on)
    INCLUDE (type, started_on, firm_days, outcome, within_deadline) WHERE ended_on IS NOT NULL;
CREATE INDEX ix_handling_round_open ON handling_round (utility) INCLUDE (case_id, started_on)
    WHERE ended_on IS NULL;
ANALYZE handling_round;
CREATE INDEX ix_work_order_placed ON work_order (utility, created_at);
ALTER TABLE handling_round ADD CONSTRAINT fk_handling_round_case_id
    FOREIGN KEY (case_id) REFERENCES "case" (id)
"""
# A round is a run of history entries with a handling status, and the entry that follows it.
# Of several imports of a case, only the last counts.
ROUNDS = """
CREATE TEMPORARY TABLE found_round ON COMMIT DROP AS
WITH entry AS (
    SELECT case_id, sequence, at, action, status,
        CAST(at AT TIME ZONE 'Europe/Oslo' AS date) AS day,
        status IN ('received', 'in_progress', 'information_requested', 'supplemented',
            'awaiting_approval') AS handled,
        max(sequence) FILTER (WHERE action = 'bring_over') OVER (PARTITION BY case_id) AS imported
    FROM case_history
), step AS (
    SELECT *, lag(handled, 1, false) OVER history AS was_handled,
        lead(day) OVER history AS next_day
    FROM entry WHERE imported IS NULL OR sequence >= imported
    WINDOW history AS (PARTITION BY case_id ORDER BY sequence)
), grouped AS (
    SELECT *, max(sequence) FILTER (WHERE NOT was_handled)
        OVER (PARTITION BY case_id ORDER BY sequence) AS first
    FROM step WHERE handled OR was_handled
)
SELECT case_id, first AS sequence, bool_or(action = 'bring_over') AS imported,
    min(day) AS started_on, max(at) FILTER (WHERE NOT handled) AS ended_at,
    max(status) FILTER (WHERE NOT handled) AS outcome,
    coalesce(sum(next_day - day) FILTER (WHERE status = 'information_requested'), 0) AS firm_days,
    max(day) FILTER (WHERE status = 'information_requested' AND next_day IS NULL) AS paused_on
FROM grouped GROUP BY case_id, first;
ANALYZE found_round
"""
YEARS = """
SELECT CAST(min(since) AS date) - 1, CAST(max(since) AS date) + 1 FROM clock_interval
"""
# `number` counts the working days up to and including the day.
CALENDAR = """
CREATE TEMPORARY TABLE calendar ON COMMIT DROP AS
SELECT day, count(*) FILTER (WHERE working) OVER (ORDER BY day) AS number
FROM unnest(CAST(:days AS date[]), CAST(:working AS boolean[])) AS listed (day, working)
"""
# The clock no longer has the deadline of an answered case, so it is recalculated: the type's limit
# from the last restart, plus pauses and extensions. The answer is late if a working day has passed
# on or after the last day of the limit.
BACKFILL = """
WITH turn AS (
    SELECT r.case_id, r.sequence, i.position, i.owner, i.since, i.until,
        max(i.position) FILTER (WHERE i.resets)
            OVER (PARTITION BY r.case_id, r.sequence) AS last_reset
    FROM found_round AS r
    JOIN clock_interval AS i ON i.case_id = r.case_id AND i.until <= r.ended_at
    WHERE r.outcome NOT IN ('withdrawn', 'closed_unanswered')
), clock AS (
    SELECT case_id, sequence, min(since) AS since,
        coalesce(sum(b.day - a.day) FILTER (WHERE owner <> 'utility'), 0) AS paused,
        coalesce(sum(b.number - a.number) FILTER (WHERE owner <> 'utility'), 0) AS paused_working
    FROM turn
    JOIN calendar AS a ON a.day = CAST(since AT TIME ZONE 'Europe/Oslo' AS date)
    JOIN calendar AS b ON b.day = CAST(until AT TIME ZONE 'Europe/Oslo' AS date)
    WHERE position > coalesce(last_reset, 0) GROUP BY case_id, sequence
), rule AS MATERIALIZED (
    SELECT code, version, CAST(source #>> '{deadline,weeks}' AS integer) AS weeks,
        CAST(source #>> '{deadline,working_days}' AS integer) AS working_days
    FROM case_type_version
), working_day AS (
    SELECT number, min(day) AS day FROM calendar WHERE number > 0 GROUP BY number
)
INSERT INTO handling_round
SELECT r.case_id, r.sequence, c.utility, c.type,
    CASE WHEN r.imported THEN CAST(c.received_at AT TIME ZONE 'Europe/Oslo' AS date)
        ELSE r.started_on END,
    CAST(r.ended_at AT TIME ZONE 'Europe/Oslo' AS date), r.outcome, r.firm_days, r.paused_on,
    CASE WHEN rule.weeks IS NULL
        THEN eve.number < start.number + rule.working_days + clock.paused_working + extension.added
        ELSE coalesce(passed.day, start.day) - start.day
            < 7 * rule.weeks + clock.paused + extension.added END
FROM found_round AS r
JOIN "case" AS c ON c.id = r.case_id
LEFT JOIN rule ON rule.code = c.type AND rule.version = c.type_version
LEFT JOIN clock ON clock.case_id = r.case_id AND clock.sequence = r.sequence
LEFT JOIN calendar AS start ON start.day = CAST(clock.since AT TIME ZONE 'Europe/Oslo' AS date)
LEFT JOIN calendar AS eve ON eve.day = CAST(r.ended_at AT TIME ZONE 'Europe/Oslo' AS date) - 1
LEFT JOIN working_day AS passed ON passed.number = eve.number
CROSS JOIN LATERAL (
    SELECT coalesce(sum(added), 0) AS added FROM case_extension AS e
    WHERE e.case_id = r.case_id AND e.at BETWEEN clock.since AND r.ended_at) AS extension
"""


def upgrade() -> None:
    """Create the tables, and add a round for each time that an existing case was handled."""
    op.execute(TABLES)
    backfill()
    op.execute(CONSTRAINTS)


def backfill() -> None:
    """Fill the empty `handling_round` table."""
    connection = op.get_bind()
    first, last = connection.execute(text(YEARS)).one()
    days = [first + timedelta(n) for n in range((last - first).days + 1)] if first else []
    connection.execute(text(CALENDAR), {"days": days, "working": [*map(is_working_day, days)]})
    op.execute("ANALYZE calendar")
    op.execute(ROUNDS)
    op.execute(BACKFILL)
