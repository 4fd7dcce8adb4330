"""Index cases by their number in the archive."""

from alembic import op

revision = "documents_0038"
down_revision = "documents_0037"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_archive_case_number": "archive_case (utility, year, sequence)",
}


def upgrade() -> None:
    """Build without blocking writes; an index left by an interrupted attempt is rebuilt."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f"CREATE INDEX CONCURRENTLY {name} ON {definition}")
        op.execute("RESET lock_timeout")
