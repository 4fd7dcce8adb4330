"""Store which firm wrote a text, since that firm reads the protected names in it."""

from alembic import op

revision = "cases_0094"
down_revision = "cases_0093"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for table in ("case_history", "submission", "letter_item", "duty"):
        op.execute(f"ALTER TABLE {table} ADD written_by text DEFAULT '' NOT NULL")
    for table in ("delivered_item", "work_order"):
        op.execute(f"ALTER TABLE {table} ADD written_by jsonb DEFAULT '{{}}' NOT NULL")
