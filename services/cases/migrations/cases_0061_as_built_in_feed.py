"""Whether a change in the feed announces an as-built package."""

from alembic import op

revision = "cases_0061"
down_revision = "cases_0060"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier changes announce none, but their cases' packages can be downloaded."""
    op.execute(
        """
        ALTER TABLE pending_change ADD COLUMN has_as_built boolean NOT NULL DEFAULT false;
        ALTER TABLE feed_item ADD COLUMN has_as_built boolean NOT NULL DEFAULT false;
        """
    )
