"""Index the queue by the earlier of a case's deadline and its deemed grant."""

from alembic import op

revision = "cases_0073"
down_revision = "cases_0072"
branch_labels = None
depends_on = None

DEADLINE = "LEAST(due_order, deemed_at), id) WHERE submitted_at IS NOT NULL"
INDEXES = {
    "ix_case_queue_deadline": f"(utility, {DEADLINE}",
    "ix_case_queue_mine_deadline": f"(utility, caseworker_id, {DEADLINE}",
    "ix_case_queue_turn_deadline": f"(utility, ball, {DEADLINE}",
    "ix_case_queue_free_deadline": f"(utility, {DEADLINE} AND caseworker_id IS NULL",
    "ix_case_queue_urgent_deadline": f"(utility, {DEADLINE} AND urgent",
    "ix_case_deemed_grants": "(utility) WHERE deemed_at IS NOT NULL",
    "ix_case_paper_appeals": (
        "(utility) WHERE lifecycle = 'appeal' AND channel IN ('paper', 'email', 'in_person')"
    ),
}


def upgrade() -> None:
    """Build the indexes without blocking writes, and drop those that they replace."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f'CREATE INDEX CONCURRENTLY {name} ON "case" {definition}')
        for name in ("due", "mine", "ball", "free", "urgent"):
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS ix_case_queue_{name}")
        op.execute("RESET lock_timeout")
