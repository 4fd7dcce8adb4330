"""Index incidents by their reporter's phone number and their words."""

from alembic import op

revision = "notify_0044"
down_revision = "notify_0043"
branch_labels = None
depends_on = None

FUNCTION = """
CREATE OR REPLACE FUNCTION report_words(report jsonb) RETURNS tsvector
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT to_tsvector('simple', translate(
        coalesce(report #>> '{place,address}', '')
        || ' ' || coalesce(report #>> '{place,text}', '')
        || ' ' || coalesce(report #>> '{place,near}', '')
        || ' ' || coalesce(report #>> '{reporter,name}', '')
        || ' ' || coalesce(report ->> 'description', ''), '-/.', '   ')) $$
"""
INDEXES = {
    "ix_incident_reporter": "incident (utility, (report #>> '{reporter,phone}'))",
    "ix_incident_words": "incident USING gin (report_words(report))",
}


def upgrade() -> None:
    """Build without blocking writes; an index left by an interrupted attempt is rebuilt."""
    op.execute(FUNCTION)
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f"CREATE INDEX CONCURRENTLY {name} ON {definition}")
        op.execute("RESET lock_timeout")
