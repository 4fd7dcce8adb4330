"""Let the firms on a case read the drawings and decisions of its revisions and dispensations."""

from alembic import op

revision = "documents_0036"
down_revision = "documents_0035"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Build the index without blocking writes."""
    op.execute("""
        ALTER TABLE document ADD COLUMN IF NOT EXISTS shared_with text;
        ALTER TABLE case_access ADD COLUMN IF NOT EXISTS shared_revision integer
    """)
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS ix_document_shared_with")
        op.execute("""
            CREATE INDEX CONCURRENTLY ix_document_shared_with ON document (shared_with)
            WHERE shared_with IS NOT NULL
        """)
        op.execute("RESET lock_timeout")
