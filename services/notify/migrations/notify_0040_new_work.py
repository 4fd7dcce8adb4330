"""Store whether a member of staff wants a mail about new work."""

from alembic import op

revision = "notify_0040"
down_revision = "notify_0039"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Null means that the size of the office decides."""
    op.execute("ALTER TABLE preference ADD new_work boolean")
