"""Store the key of an authenticator app that is replacing the active one."""

from alembic import op

revision = "identity_0031"
down_revision = "identity_0030"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """No app is being replaced."""
    op.execute("ALTER TABLE totp ADD next_sealed_key text")
