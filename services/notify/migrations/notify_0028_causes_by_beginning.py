"""Who was told of a seminar or a freeze is found by how the cause begins, in its index."""

from alembic import op

revision = "notify_0028"
down_revision = "notify_0027"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """An index in Norwegian order serves no `LIKE`; this one serves both that and equality.

    Built beside the running service. What an attempt that was cut short left is built anew.
    """
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS ix_delivery_cause_prefix")
        op.execute(
            "CREATE INDEX CONCURRENTLY ix_delivery_cause_prefix"
            " ON delivery (cause text_pattern_ops)"
        )
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS ix_delivery_cause")
        op.execute("RESET lock_timeout")
