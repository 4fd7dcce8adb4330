"""Mark the firms whose details the other services stored once for several utilities."""

from alembic import op

revision = "identity_0032"
down_revision = "identity_0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The next start publishes them. An unfinished registration has never been published."""
    op.execute("""
        ALTER TABLE firm_at_utility ADD needs_publishing boolean NOT NULL DEFAULT false;
        UPDATE firm_at_utility SET needs_publishing = true
        WHERE status <> 'registering' AND firm_id IN (
            SELECT firm_id FROM firm_at_utility GROUP BY firm_id HAVING count(*) > 1
        )
    """)
