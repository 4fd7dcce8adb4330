"""Record how an application came."""

from alembic import op

revision = "cases_0069"
down_revision = "cases_0068"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column."""
    op.execute('ALTER TABLE "case" ADD COLUMN channel text')
