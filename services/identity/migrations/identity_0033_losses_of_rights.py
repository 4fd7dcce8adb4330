"""Store who set a lock, who asked for a new address, and who is on each utility's roster."""

from alembic import op

revision = "identity_0033"
down_revision = "identity_0032"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The audit log shows who set a lock. The next start publishes everyone's rights again."""
    op.execute("""
        ALTER TABLE membership ADD locked_by_utility boolean NOT NULL DEFAULT false;
        UPDATE membership SET locked_by_utility = coalesce((
            SELECT actor ->> 'audience' = 'operator' FROM audit
            WHERE chain = 'person:' || membership.person_id AND audit.utility = membership.utility
                AND facts ->> 'what' = 'locked' AND facts ->> 'firm_id' = membership.firm_id
            ORDER BY position DESC LIMIT 1), false)
        WHERE locked_at IS NOT NULL;

        ALTER TABLE address_change ADD asked_by text NOT NULL DEFAULT '';
        ALTER TABLE utility ADD on_call jsonb NOT NULL DEFAULT '[]',
            ADD on_call_revision integer NOT NULL DEFAULT 0;

        ALTER TABLE person ADD needs_publishing boolean NOT NULL DEFAULT false;
        UPDATE person SET needs_publishing = true WHERE erased_at IS NULL
    """)
