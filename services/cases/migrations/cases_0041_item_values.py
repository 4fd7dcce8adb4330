"""Store the value that answered a deficiency item."""

from alembic import op

revision = "cases_0041"
down_revision = "cases_0040"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Items answered earlier get no value; their pages show the form's current one."""
    op.execute("ALTER TABLE letter_item ADD COLUMN value jsonb")
