"""Store the versions of each utility's own wording of letters."""

from alembic import op

revision = "documents_0027"
down_revision = "documents_0026"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The previous release ignores the table and uses the default wording."""
    op.execute(
        """
        CREATE TABLE wording (
            utility text NOT NULL, key text NOT NULL, language text NOT NULL,
            version integer NOT NULL, texts jsonb NOT NULL, written_at timestamptz NOT NULL,
            written_by text NOT NULL,
            CONSTRAINT pk_wording PRIMARY KEY (utility, key, language, version))
        """
    )
