"""Allow API keys that belong to a utility instead of a firm."""

from alembic import op

revision = "identity_0028"
down_revision = "identity_0027"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The previous release finds keys through their firm, so it rejects these."""
    op.execute("ALTER TABLE api_key ALTER firm_id DROP NOT NULL")
