"""Record who has a case open, and whom an internal note mentions."""

from alembic import op

revision = "cases_0044"
down_revision = "cases_0043"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add both columns without rewriting their tables."""
    op.execute("ALTER TABLE case_seen ADD COLUMN open_until timestamptz")
    op.execute("CREATE INDEX ix_case_seen_open ON case_seen (case_id) WHERE open_until IS NOT NULL")
    op.execute("ALTER TABLE case_message ADD COLUMN mentioned jsonb NOT NULL DEFAULT '[]'")
