"""Index the bounding boxes of unfinished and completed cases."""

from alembic import op

revision = "cases_0062"
down_revision = "cases_0061"
branch_labels = None
depends_on = None

INDEXES = {
    "ix_case_extent_unfinished": (
        "submitted_at IS NOT NULL AND (ball <> 'nobody'"
        " OR status IN ('approved', 'approved_with_conditions', 'under_construction'))"
    ),
    "ix_case_extent_completed": "completed_on IS NOT NULL",
}


def upgrade() -> None:
    """Expression indexes cover existing cases without rewriting them, and are built concurrently.

    `form_extent` is the box around every position in a form, with the longitude as x. It is null
    for a form without positions.
    """
    op.execute(
        """
        CREATE OR REPLACE FUNCTION form_extent(form jsonb) RETURNS box
            LANGUAGE sql IMMUTABLE PARALLEL SAFE
            AS $$ SELECT box(point(min(lon), min(lat)), point(max(lon), max(lat)))
            FROM jsonb_path_query(
                form, 'strict $.** ? (@.lat.type() == "number" && @.lon.type() == "number")'
            ) AS corner, CAST(corner -> 'lat' AS float8) lat, CAST(corner -> 'lon' AS float8) lon $$
        """
    )
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, condition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(
                f'CREATE INDEX CONCURRENTLY {name} ON "case" USING gist (form_extent(form)) '
                f"WHERE {condition}"
            )
        op.execute("RESET lock_timeout")
