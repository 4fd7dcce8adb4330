"""Index the deliveries by case, for its disposal."""

from alembic import op

revision = "notify_0038"
down_revision = "notify_0037"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The index is built concurrently, so that emergency calls can be queued meanwhile."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS ix_delivery_case_id")
        op.execute(
            "CREATE INDEX CONCURRENTLY ix_delivery_case_id ON delivery (case_id)"
            " WHERE case_id IS NOT NULL"
        )
        op.execute("RESET lock_timeout")
