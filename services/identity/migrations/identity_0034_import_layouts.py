"""Remember the columns that staff choose for an import file's layout."""

from alembic import op

revision = "identity_0034"
down_revision = "identity_0033"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("""
        CREATE TABLE import_layout (
            utility text NOT NULL,
            layout text NOT NULL,
            mapping jsonb NOT NULL,
            CONSTRAINT pk_import_layout PRIMARY KEY (utility, layout))
    """)
