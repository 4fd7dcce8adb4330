"""Store what a utility's privacy and accessibility pages name."""

from alembic import op

revision = "identity_0027"
down_revision = "identity_0026"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """NULL means that the utility has entered nothing yet."""
    op.execute("ALTER TABLE utility ADD legal_notices jsonb")
