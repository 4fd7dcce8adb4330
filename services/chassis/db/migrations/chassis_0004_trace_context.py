"""Store the trace context of each event in the outbox."""

from alembic import op

revision = "chassis_0004"
down_revision = "chassis_0003"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The column is nullable, so the previous release can still write events."""
    op.execute("ALTER TABLE outbox ADD COLUMN traceparent text")
