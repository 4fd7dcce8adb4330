"""Store how a browser reaches each passkey's authenticator."""

from alembic import op

revision = "identity_0025"
down_revision = "identity_0024"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier passkeys have none, so the browser offers every transport for them."""
    op.execute("ALTER TABLE passkey ADD transports jsonb NOT NULL DEFAULT '[]'")
