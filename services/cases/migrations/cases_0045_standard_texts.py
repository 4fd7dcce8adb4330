"""Standard texts, and files enclosed with a deficiency letter."""

from alembic import op

revision = "cases_0045"
down_revision = "cases_0044"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The table starts empty: the shipped texts are read from the catalogue."""
    op.execute(
        """
        CREATE TABLE standard_text (
            utility text NOT NULL,
            text_id text NOT NULL,
            content jsonb NOT NULL,
            CONSTRAINT pk_standard_text PRIMARY KEY (utility, text_id)
        )
        """
    )
    op.execute("ALTER TABLE letter ADD COLUMN document_ids jsonb NOT NULL DEFAULT '[]'")
