"""The differences between a survey and its permit, and why automatic acceptance skipped a case."""

from alembic import op

revision = "cases_0063"
down_revision = "cases_0062"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The cascade lets the previous release dispose of a case that has a comparison."""
    op.execute(
        """
        CREATE TABLE survey_comparison (
            case_id text PRIMARY KEY REFERENCES "case" (id) ON DELETE CASCADE,
            fingerprint text NOT NULL,
            differences jsonb,
            refresh_at timestamptz
        );
        CREATE INDEX ix_survey_comparison_due ON survey_comparison (refresh_at)
            WHERE refresh_at IS NOT NULL;
        ALTER TABLE "case" ADD COLUMN acceptance_blocked_by jsonb;
        """
    )
    backfill()


def backfill() -> None:
    """Schedule a comparison for each case with delivered files; a sweep drops the needless ones."""
    op.execute(
        """
        INSERT INTO survey_comparison (case_id, fingerprint, differences, refresh_at)
        SELECT id, '', '[]', updated_at FROM "case"
        WHERE status <> 'closed'
            AND id IN (SELECT case_id FROM delivered_item WHERE document_ids <> '[]');
        """
    )
