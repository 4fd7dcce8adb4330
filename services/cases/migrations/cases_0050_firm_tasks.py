"""Record the utility's open questions, index tasks and fitters, and index meters' last digits."""

from alembic import op
from sqlalchemy import text

revision = "cases_0050"
down_revision = "cases_0049"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_case_firm_tasks": """
        ON "case" (utility, firm_id, due_order, id)
        WHERE firm_asked_at IS NOT NULL OR status IN ('information_requested', 'approved',
            'approved_with_conditions', 'under_construction', 'completion_reported',
            'documentation_returned')
    """,
    "ix_case_firm_asked": 'ON "case" (utility, firm_id) WHERE firm_asked_at IS NOT NULL',
    "ix_case_firm_fitter": """
        ON "case" (utility, firm_id, lower(form ->> 'responsible_name'), updated_at, id)
    """,
}
OPEN_QUESTIONS = """
    UPDATE "case" SET firm_asked_at = latest.at
    FROM (
        SELECT DISTINCT ON (case_id) case_id, side, kind, at FROM case_message
        WHERE kind <> 'internal_note' ORDER BY case_id, number DESC
    ) AS latest
    WHERE "case".id = latest.case_id AND latest.side = 'utility' AND latest.kind = 'question'
        AND NOT EXISTS (
            SELECT FROM case_history AS later
            JOIN case_history AS before
                ON before.case_id = later.case_id AND before.sequence = later.sequence - 1
            WHERE later.case_id = latest.case_id AND later.at > latest.at
                AND later.status <> before.status
                AND later.status IN ('supplemented', 'statement_given', 'approved',
                    'approved_with_conditions', 'refused', 'dismissed', 'closed',
                    'closed_unanswered', 'withdrawn', 'lapsed')
        )
"""
METER_TAILS = r"""
    WITH batch AS (SELECT id, form FROM "case" WHERE id > :after ORDER BY id LIMIT 1000),
    tails AS (
        SELECT id, string_agg(right(regexp_replace(value, '\D', '', 'g'), 4), ' ') AS digits
        FROM batch, jsonb_each_text(form) WHERE key LIKE '%meter\_number' GROUP BY id
    ),
    updated AS (
        UPDATE "case" SET answers_text = answers_text || ' ' || digits FROM tails
        WHERE "case".id = tails.id AND answers_text NOT LIKE '% ' || digits
    )
    SELECT max(id) FROM batch
"""


def upgrade() -> None:
    """Work in short transactions, so that writes are not blocked. A run can be repeated."""
    op.execute('ALTER TABLE "case" ADD COLUMN IF NOT EXISTS firm_asked_at timestamptz')
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        backfill()
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f"CREATE INDEX CONCURRENTLY {name} {definition}")
        op.execute("RESET lock_timeout")


def backfill() -> None:
    """Derive the new values for the cases that are already stored."""
    op.execute(OPEN_QUESTIONS)
    after: str | None = ""
    while after is not None:
        after = op.get_bind().scalar(text(METER_TAILS), {"after": after})
