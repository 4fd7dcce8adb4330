"""Store whether work follows the approval of a case type version."""

from alembic import op

revision = "cases_0052"
down_revision = "cases_0051"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The table is rewritten, but has only one row per version."""
    op.execute(
        "ALTER TABLE case_type_version"
        " ADD COLUMN has_work boolean NOT NULL GENERATED ALWAYS AS (source ? 'work') STORED"
    )
