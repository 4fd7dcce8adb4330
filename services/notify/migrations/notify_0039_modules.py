"""Store which modules a utility has switched off."""

from alembic import op

revision = "notify_0039"
down_revision = "notify_0038"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing utilities keep every module."""
    op.execute("ALTER TABLE utility ADD modules_off jsonb NOT NULL DEFAULT '[]'")
