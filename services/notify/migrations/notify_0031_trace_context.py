"""Store the trace context of each delivery and incident."""

from alembic import op

revision = "notify_0031"
down_revision = "notify_0030"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The columns are nullable, so the previous release can still write both tables."""
    op.execute("ALTER TABLE delivery ADD COLUMN traceparent text")
    op.execute("ALTER TABLE incident ADD COLUMN traceparent text")
