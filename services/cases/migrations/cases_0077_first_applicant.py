"""Retain the person who applied when a firm takes over the case."""

from alembic import op

revision = "cases_0077"
down_revision = "cases_0076"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute('ALTER TABLE "case" ADD COLUMN first_applicant jsonb')
