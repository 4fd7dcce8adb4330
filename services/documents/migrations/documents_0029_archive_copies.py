"""Count the unanswered copies of an archive message, and store a case's cadastral numbers."""

from alembic import op

revision = "documents_0029"
down_revision = "documents_0028"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """An existing case gets its numbers with its next event."""
    op.execute("ALTER TABLE archive_entry ADD copies integer NOT NULL DEFAULT 0")
    op.execute("ALTER TABLE case_access ADD cadastral_numbers text NOT NULL DEFAULT ''")
