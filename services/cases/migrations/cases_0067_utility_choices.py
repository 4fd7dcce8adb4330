"""Store a utility's modules and location, and the case types that one person may decide."""

from alembic import op

revision = "cases_0067"
down_revision = "cases_0066"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The defaults keep the behaviour of earlier releases."""
    op.execute("""
        ALTER TABLE known_utility ADD modules_off jsonb NOT NULL DEFAULT '[]',
            ADD coordinate_system integer NOT NULL DEFAULT 25832, ADD centre jsonb,
            ADD fees_since timestamptz
    """)
    op.execute("ALTER TABLE utility_rules ADD decide_alone jsonb NOT NULL DEFAULT '[]'")
