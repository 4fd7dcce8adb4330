"""Store which firm uploaded a file, so that the uploader's colleagues can remove it."""

from alembic import op

revision = "cases_0089"
down_revision = "cases_0088"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Only its uploader can remove a file from before the upgrade."""
    op.execute("ALTER TABLE case_document ADD COLUMN firm_id text")
