"""Index open repair orders."""

from alembic import op

revision = "cases_0071"
down_revision = "cases_0070"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Build the index without blocking writes."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS ix_case_open_repairs")
        op.execute("""
            CREATE INDEX CONCURRENTLY ix_case_open_repairs ON "case" (utility)
                WHERE lifecycle = 'repair' AND status <> 'closed'
        """)
        op.execute("RESET lock_timeout")
