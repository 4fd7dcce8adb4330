"""Number the billing lines in the order that they arise, across cases."""

from alembic import op

revision = "cases_0078"
down_revision = "cases_0077"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier lines get no number, so that existing files keep their order."""
    op.execute("""
        ALTER TABLE meter_swap ADD COLUMN sequence bigint;
        CREATE SEQUENCE meter_swap_sequence OWNED BY meter_swap.sequence;
        ALTER TABLE meter_swap ALTER COLUMN sequence SET DEFAULT nextval('meter_swap_sequence')
    """)
