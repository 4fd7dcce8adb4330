"""Index orders by place and site contact, and meters by any part of a number or street."""

from alembic import op

revision = "cases_0088"
down_revision = "cases_0087"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_work_order_place": "work_order USING gin (pieces_of(place))",
    "ix_work_order_phone": """
        work_order USING gin (regexp_replace(details ->> 'on_site', '[^0-9]', '', 'g') gin_trgm_ops)
    """,
    "ix_meter_fact_search": "meter_fact USING gin (key gin_trgm_ops, street gin_trgm_ops)",
}


def upgrade() -> None:
    """Build without blocking writes; an index left by an interrupted attempt is rebuilt."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f"CREATE INDEX CONCURRENTLY {name} ON {definition}")
        op.execute("RESET lock_timeout")
