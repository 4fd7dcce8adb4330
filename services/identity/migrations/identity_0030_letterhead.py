"""Store the contact details that the utility's letters carry."""

from alembic import op

revision = "identity_0030"
down_revision = "identity_0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column."""
    op.execute("ALTER TABLE utility ADD COLUMN letterhead jsonb")
