"""Index open repair orders and applications that may be deemed granted."""

from alembic import op

revision = "cases_0071"
down_revision = "cases_0070"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Build the indexes without blocking writes."""
    indexes = {
        "ix_case_open_repairs": "(utility) WHERE lifecycle = 'repair' AND status <> 'closed'",
        "ix_case_deemed": "(deemed_checked_at)"
        " WHERE type IN ('UTSL', 'PASL-OLJE') AND ball <> 'nobody' AND submitted_at IS NOT NULL",
    }
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in indexes.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f'CREATE INDEX CONCURRENTLY {name} ON "case" {definition}')
        op.execute("RESET lock_timeout")
