"""Provider accounts that are currently rejected."""

from alembic import op

revision = "notify_0029"
down_revision = "notify_0028"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Create the table."""
    op.execute(
        """
        CREATE TABLE account_fault (
            account text NOT NULL, setting text NOT NULL, problem text NOT NULL,
            since timestamptz NOT NULL, tried_at timestamptz NOT NULL,
            probe_at timestamptz NOT NULL,
            CONSTRAINT pk_account_fault PRIMARY KEY (account))
        """
    )
