"""Let each municipality of a utility have its own archive."""

from alembic import op

revision = "documents_0030"
down_revision = "documents_0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Cases that have been handed over stay with the main archive."""
    op.execute("ALTER TABLE archive_settings ADD municipalities jsonb NOT NULL DEFAULT '{}'")
    op.execute("ALTER TABLE archive_entry ADD kommunenr text NOT NULL DEFAULT ''")
