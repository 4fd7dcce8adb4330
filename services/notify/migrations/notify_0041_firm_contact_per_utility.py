"""Store a firm's contact details for each utility."""

from alembic import op

revision = "notify_0041"
down_revision = "notify_0040"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """A row belongs to the utility whose event wrote it. Identity publishes the others again."""
    op.execute("""
        ALTER TABLE firm_contact ADD utility text;
        UPDATE firm_contact AS contact SET utility = standing.utility
        FROM firm_standing AS standing
        WHERE standing.firm_id = contact.firm_id AND (
            standing.revision = contact.revision
            OR (SELECT count(*) FROM firm_standing WHERE firm_id = contact.firm_id) = 1
        );
        DELETE FROM firm_contact WHERE utility IS NULL;
        ALTER TABLE firm_contact DROP CONSTRAINT firm_contact_pkey,
            ADD PRIMARY KEY (utility, firm_id)
    """)
