"""Let a shielding hide a document from every firm but the applicant."""

from alembic import op

revision = "documents_0035"
down_revision = "documents_0034"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing shieldings are applied once more, to the documents that quote their entries."""
    op.execute("""
        ALTER TABLE shielding ADD COLUMN applicant_only boolean NOT NULL DEFAULT false;
        ALTER TABLE case_access ADD COLUMN transferred_at timestamptz;
        UPDATE case_access SET transferred_at = now() WHERE formers <> '[]';
        UPDATE shielding SET apply_at = 'epoch' WHERE lifted_at IS NULL AND NOT along
    """)
