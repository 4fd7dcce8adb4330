"""Record the addressee of a case that has no firm."""

from alembic import op

revision = "documents_0031"
down_revision = "documents_0030"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column."""
    op.execute("ALTER TABLE case_access ADD COLUMN private_party text")
