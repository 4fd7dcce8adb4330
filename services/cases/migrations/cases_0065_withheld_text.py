"""Store what is shielded from firms, and queue the cases whose journals lack records."""

from alembic import op

revision = "cases_0065"
down_revision = "cases_0064"
branch_labels = None
depends_on = None

QUEUE_JOURNALS = """
INSERT INTO journal_backfill SELECT id FROM "case" WHERE number IS NOT NULL AND id IN (
    SELECT case_id FROM work_order UNION SELECT case_id FROM opinion
    UNION SELECT case_id FROM case_history WHERE action IN ('transfer',
        'ask_for_new_application', 'extend', 'set_answer_date', 'time_requested'))
ON CONFLICT DO NOTHING
"""


def upgrade() -> None:
    """A periodic task journals their transfers, deadlines, orders and opinions."""
    op.execute(
        "CREATE TABLE journal_backfill (case_id text CONSTRAINT pk_journal_backfill PRIMARY KEY)"
    )
    op.execute(QUEUE_JOURNALS)
    op.create_foreign_key(
        "fk_journal_backfill_case_id", "journal_backfill", "case", ["case_id"], ["id"]
    )
    op.execute('ALTER TABLE "case" ADD COLUMN withheld jsonb')
