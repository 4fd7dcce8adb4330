"""Store how far from the property a shut-off reaches."""

from alembic import op

revision = "cases_0060"
down_revision = "cases_0059"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing orders, and those of the previous release, get NULL and so the default radius."""
    op.execute("ALTER TABLE work_order ADD COLUMN radius_metres integer")
