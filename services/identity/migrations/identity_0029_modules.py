"""Store which modules a utility has switched off, and whether its opening is guided."""

from alembic import op

revision = "identity_0029"
down_revision = "identity_0028"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing utilities keep every module and their start pages."""
    op.execute("ALTER TABLE utility ADD modules_off jsonb NOT NULL DEFAULT '[]'")
    op.execute("ALTER TABLE utility ADD guided_opening boolean NOT NULL DEFAULT false")
