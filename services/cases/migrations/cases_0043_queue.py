"""Add each user's queue columns, and indexes for the queue's counts and for message search."""

from alembic import op

revision = "cases_0043"
down_revision = "cases_0042"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_case_queue_counts": """
        ON "case" (utility, ball, status, caseworker_id, zone)
        WHERE submitted_at IS NOT NULL AND ball <> 'nobody'
    """,
    "ix_case_proposer": """
        ON "case" (utility, (proposal #>> '{proposed_by,person_id}'))
        WHERE status = 'awaiting_approval'
    """,
    "ix_case_message_words": "ON case_message USING gin (to_tsvector('norwegian', text))",
}


def upgrade() -> None:
    """Build the indexes without blocking writes. An interrupted run can be repeated."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f"CREATE INDEX CONCURRENTLY {name} {definition}")
        op.execute("RESET lock_timeout")
    op.execute(
        """
        CREATE TABLE queue_layout (
            utility text NOT NULL,
            person_id text NOT NULL,
            columns jsonb NOT NULL,
            updated_at timestamptz NOT NULL,
            CONSTRAINT pk_queue_layout PRIMARY KEY (utility, person_id)
        )
        """
    )
