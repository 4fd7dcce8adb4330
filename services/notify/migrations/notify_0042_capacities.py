"""Store people's firms, and the capacity in which a message is addressed to its recipient."""

from alembic import op

revision = "notify_0042"
down_revision = "notify_0041"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Identity publishes everyone's firms again, and notify publishes who is on each roster.

    Of the unsent messages to people, only those to a case's applicant name the customer.
    """
    op.execute("""
        ALTER TABLE contact ADD firms jsonb NOT NULL DEFAULT '[]';
        ALTER TABLE delivery ADD capacity jsonb, ADD holder_revision integer;
        ALTER TABLE gathered ADD capacity jsonb;
        UPDATE on_call SET told_until = now() WHERE told_until IS NOT NULL;

        UPDATE delivery SET capacity = jsonb_build_object('firm_id', named[1])
        FROM (
            SELECT id, regexp_match(dedup_key, '[:]firm[:]([^:]+)[:]email$') AS named FROM delivery
            WHERE state IN ('waiting', 'failed') AND sealed IS NULL
        ) AS unsent
        WHERE unsent.id = delivery.id AND named IS NOT NULL;

        UPDATE delivery SET capacity = jsonb_build_object('person_id', person_id, 'is_own', true)
        WHERE state = 'failed' AND person_id IS NOT NULL;

        UPDATE delivery SET capacity = jsonb_build_object(
            'person_id', person_id, 'firm_id', firm_id,
            'roles', '["firm_admin", "applicant"]'::jsonb,
            'otherwise', jsonb_build_object('firm_id', firm_id))
        FROM case_party
        WHERE case_party.case_id = delivery.case_id AND state IN ('waiting', 'failed')
            AND person_id IS NOT NULL AND "values" ? 'customer'
    """)
