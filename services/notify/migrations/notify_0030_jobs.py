"""Store each case's customer and reference, for the subjects of mail about its documents."""

from alembic import op

revision = "notify_0030"
down_revision = "notify_0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """A stored case gets the values with its next event; until then its address is shown alone."""
    op.execute(
        """
        ALTER TABLE case_party
            ADD COLUMN customer text NOT NULL DEFAULT '',
            ADD COLUMN own_reference text NOT NULL DEFAULT ''
        """
    )
