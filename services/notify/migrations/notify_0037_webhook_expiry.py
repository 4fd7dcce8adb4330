"""Let webhooks expire as API keys do."""

from alembic import op

revision = "notify_0037"
down_revision = "notify_0036"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing webhooks get no expiry, since their programs do not expect one."""
    op.execute("ALTER TABLE webhook ADD expires_at timestamptz, ADD warned_at timestamptz")
