"""Let a price apply to one municipality, and record the municipality of each invoice line."""

from alembic import op

revision = "cases_0068"
down_revision = "cases_0067"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing prices apply to all municipalities."""
    op.execute("""
        ALTER TABLE price ADD kommunenr text NOT NULL DEFAULT '',
            DROP CONSTRAINT uq_price_utility_item_applies_at,
            ADD CONSTRAINT uq_price_utility_item_kommunenr_applies_at
                UNIQUE (utility, item, kommunenr, applies_at)
    """)
    op.execute("ALTER TABLE fee_line ADD kommunenr text NOT NULL DEFAULT ''")
