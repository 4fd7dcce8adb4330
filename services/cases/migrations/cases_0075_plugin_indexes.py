"""Index the tasks that plugins give a firm, and ended repair orders too."""

from alembic import op

revision = "cases_0075"
down_revision = "cases_0074"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_case_tasks": """
        (utility, firm_id, due_order, id)
        WHERE (firm_asked_at IS NOT NULL OR plugin_task IS NOT NULL
            OR status IN ('information_requested', 'approved', 'approved_with_conditions',
                'under_construction', 'completion_reported', 'documentation_returned'))
    """,
    "ix_case_repairs": "(utility, status) WHERE lifecycle = 'repair'",
}


def upgrade() -> None:
    """Build the indexes without blocking writes, and drop those that they replace."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f'CREATE INDEX CONCURRENTLY {name} ON "case" {definition}')
        for name in ("ix_case_firm_tasks", "ix_case_open_repairs"):
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
        op.execute("RESET lock_timeout")
