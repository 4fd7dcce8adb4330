"""Index incidents by what ties them to a property."""

from alembic import op

revision = "notify_0035"
down_revision = "notify_0034"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_incident_plot": "(report #>> '{place,gnr}'), (report #>> '{place,bnr}')",
    "ix_incident_case": "(facts ->> 'case_id')",
    "ix_incident_address": (
        "lower(replace(split_part(report #>> '{place,address}', ',', 1), ' ', ''))"
    ),
    "ix_incident_position": (
        "(CAST(report #>> '{place,lat}' AS double precision)),"
        " (CAST(report #>> '{place,lon}' AS double precision))"
    ),
}


def upgrade() -> None:
    """Build without blocking reports; an index left by an interrupted attempt is rebuilt."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, columns in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f"CREATE INDEX CONCURRENTLY {name} ON incident (utility, {columns})")
        op.execute("RESET lock_timeout")
