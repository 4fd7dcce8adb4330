"""Store which firm placed an order, and whether a turn-on was changed with its shut-off."""

from alembic import op

revision = "cases_0064"
down_revision = "cases_0063"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns; the previous release can still insert orders."""
    op.execute(
        """
        ALTER TABLE work_order ADD COLUMN placed_by jsonb,
            ADD COLUMN with_shut_off boolean NOT NULL DEFAULT false
        """
    )
    backfill()


def backfill() -> None:
    """Take the firm from the first audit entry of each order that can still be charged."""
    op.execute(
        """
        UPDATE work_order SET placed_by = (
            SELECT facts #> '{order,firm}' FROM audit
            WHERE chain = 'case:' || work_order.case_id
                AND facts #>> '{order,order_id}' = work_order.id
            ORDER BY position LIMIT 1
        )
        WHERE status NOT IN ('done', 'not_in_order', 'rejected', 'cancelled')
            OR (log -> -1 ->> 'at')::timestamptz > now() - interval '1 day'
        """
    )
