"""Queue existing cases for the journal entries that earlier releases did not make."""

from alembic import op

revision = "cases_0053"
down_revision = "cases_0052"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """A periodic task empties the table while the portal runs."""
    op.execute(
        """
        CREATE TABLE journal_backlog (
            case_id text NOT NULL,
            CONSTRAINT pk_journal_backlog PRIMARY KEY (case_id));
        INSERT INTO journal_backlog SELECT id FROM "case" WHERE number IS NOT NULL;
        ALTER TABLE journal_backlog ADD CONSTRAINT fk_journal_backlog_case_id
            FOREIGN KEY (case_id) REFERENCES "case" (id);
        """
    )
