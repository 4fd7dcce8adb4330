"""Store what a survey measured where it differs from the permit, for the completion letter."""

from alembic import op

revision = "cases_0079"
down_revision = "cases_0078"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """A letter about an earlier comparison names only the aspects that differ."""
    op.execute("ALTER TABLE survey_comparison ADD COLUMN deviations jsonb")
