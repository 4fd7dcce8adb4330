"""Store the send times of rate-limited SMS, so that all replicas share one rate."""

from alembic import op

revision = "notify_0032"
down_revision = "notify_0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """An SMS that is already waiting gets a slot when it becomes due."""
    op.execute(
        """
        ALTER TABLE delivery ADD COLUMN slot_at timestamptz;
        CREATE INDEX ix_delivery_slot ON delivery (slot_at) WHERE slot_at IS NOT NULL
        """
    )
