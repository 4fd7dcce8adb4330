"""Store a firm's letter language for each utility."""

from alembic import op

revision = "documents_0034"
down_revision = "documents_0033"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Every utility starts with the shared language. Identity publishes those that may differ."""
    op.execute("""
        CREATE TABLE firm_language (
            utility text NOT NULL, firm_id text NOT NULL, language text NOT NULL,
            revision integer NOT NULL, CONSTRAINT pk_firm_language PRIMARY KEY (utility, firm_id));
        INSERT INTO firm_language (utility, firm_id, language, revision)
        SELECT utility_id, firm_id, language, revision FROM firm, utility
    """)
