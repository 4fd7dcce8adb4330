"""Store staff roles for each utility, a leaver's successor, and where an owner's link went."""

from alembic import op

revision = "cases_0080"
down_revision = "cases_0079"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Identity publishes everyone's roles again. The erased are released from their cases here."""
    op.execute("""
        ALTER TABLE known_person ADD posts jsonb NOT NULL DEFAULT '{}',
            ALTER staff_of SET DEFAULT '[]', ALTER staff_roles SET DEFAULT '[]';
        UPDATE known_person SET posts = (
            SELECT jsonb_object_agg(utility, staff_roles)
            FROM jsonb_array_elements_text(staff_of) AS utility)
        WHERE staff_of <> '[]' AND active;

        ALTER TABLE case_update ADD successor_id text NOT NULL DEFAULT '';
        INSERT INTO case_update (changed, subject_id, utility, since, next_at)
        SELECT 'person', person_id, '', now(), now() FROM known_person WHERE NOT active
        ON CONFLICT DO NOTHING;

        ALTER TABLE owner_link ADD recipient text NOT NULL DEFAULT ''
    """)
