"""Vacuum the case table often, so that the queue's counts can be read from an index alone."""

from alembic import op

revision = "cases_0048"
down_revision = "cases_0047"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """By default, a vacuum waits until a fifth of all cases have changed.

    Only open cases change, so in a large archive nearly all of their pages would by then be missing
    from the visibility map. Without index cleanup, a vacuum does not restore them.
    """
    op.execute(
        """
        ALTER TABLE "case" SET (
            autovacuum_vacuum_threshold = 500,
            autovacuum_vacuum_scale_factor = 0.001,
            autovacuum_vacuum_insert_scale_factor = 0.001,
            vacuum_index_cleanup = on
        )
        """
    )
