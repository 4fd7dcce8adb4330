"""Record when a decision letter is opened, and when a reminder is due."""

from alembic import op

revision = "documents_0022"
down_revision = "documents_0021"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier letters are not tracked, so that no firm is reminded of an old decision."""
    op.execute(
        """
        ALTER TABLE document
            ADD remind_at timestamptz, ADD reminded_at timestamptz, ADD opened_at timestamptz;
        CREATE INDEX ix_document_unopened ON document (remind_at) WHERE remind_at IS NOT NULL
            AND opened_at IS NULL AND reminded_at IS NULL AND replaced_by IS NULL;
        """
    )
