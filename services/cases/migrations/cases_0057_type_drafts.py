"""Store the form editor's unpublished drafts of case types."""

from alembic import op

revision = "cases_0057"
down_revision = "cases_0056"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the table; the previous release does not read it."""
    op.execute(
        """
        CREATE TABLE case_type_draft (
            utility text NOT NULL, code text NOT NULL, content jsonb NOT NULL, based_on integer,
            saved_at timestamptz NOT NULL, saved_by text NOT NULL,
            CONSTRAINT pk_case_type_draft PRIMARY KEY (utility, code))
        """
    )
