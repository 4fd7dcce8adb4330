"""Record which version of the form each save of a draft answered."""

from alembic import op

revision = "cases_0066"
down_revision = "cases_0065"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier saves get no version, and are restored as answers to the current form."""
    op.execute("ALTER TABLE draft_change ADD COLUMN type_version integer")
