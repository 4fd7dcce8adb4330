"""Withhold shielded text, choose the published case types, and journal access requests."""

from alembic import op

revision = "documents_0028"
down_revision = "documents_0027"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The defaults queue the shieldings and requests of earlier releases for periodic tasks."""
    op.execute(
        """
        ALTER TABLE case_access ADD COLUMN withheld jsonb;
        ALTER TABLE shielding ADD COLUMN apply_at timestamptz DEFAULT 'epoch';
        ALTER TABLE access_request ADD COLUMN is_journalled boolean NOT NULL DEFAULT false;
        ALTER TABLE public_journal ADD COLUMN omitted_types jsonb NOT NULL DEFAULT '[]',
            ADD COLUMN types_without_address jsonb NOT NULL DEFAULT '[]';
        """
    )
