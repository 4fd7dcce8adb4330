"""Periods that run from a posted letter, corrections by staff, and deemed grants in the queue."""

from alembic import op

revision = "cases_0072"
down_revision = "cases_0071"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns. No earlier letter to a person is known to have been sent."""
    op.execute('ALTER TABLE "case" ADD COLUMN appeal_notice text, ADD COLUMN deemed_at timestamptz')
    op.execute("""
        ALTER TABLE case_extension ADD COLUMN notified_at timestamptz,
            ADD COLUMN special_circumstances boolean NOT NULL DEFAULT false
    """)
    op.execute("""
        ALTER TABLE letter ADD COLUMN unposted boolean NOT NULL DEFAULT false,
            ADD COLUMN posting_delay integer NOT NULL DEFAULT 0
    """)
    op.execute("ALTER TABLE submission ADD COLUMN corrects boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE fee_line ADD COLUMN postal_address text NOT NULL DEFAULT ''")
    op.execute("""
        UPDATE "case" SET appeal_notice = '' WHERE firm_id = '' AND addressee IS NOT NULL
    """)
    op.execute("""
        UPDATE letter SET unposted = true, overdue_told_at = NULL, closes_after = NULL
        WHERE closed_at IS NULL
            AND case_id IN (SELECT id FROM "case" WHERE firm_id = '' AND addressee IS NOT NULL)
    """)
    # The periodic task then fills in `deemed_at`.
    op.execute("""
        UPDATE "case" SET deemed_checked_at = NULL
        WHERE deemed_checked_at IS NOT NULL AND ball <> 'nobody'
    """)
