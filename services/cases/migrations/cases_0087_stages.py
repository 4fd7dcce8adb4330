"""Store the days that a handling round spent in each stage. A periodic task fills the columns."""

from alembic import op

revision = "cases_0087"
down_revision = "cases_0086"
branch_labels = None
depends_on = None

SCHEMA = """
ALTER TABLE handling_round ADD COLUMN untaken_days integer, ADD COLUMN opinion_days integer,
    ADD COLUMN approval_days integer;
DROP INDEX ix_handling_round_ended;
CREATE INDEX ix_handling_round_ended ON handling_round (utility, ended_on)
    INCLUDE (type, started_on, firm_days, outcome, within_deadline, untaken_days, opinion_days,
        approval_days)
    WHERE ended_on IS NOT NULL;
CREATE INDEX ix_handling_round_without_stages ON handling_round (ended_on)
    WHERE ended_on IS NOT NULL AND untaken_days IS NULL;
ANALYZE handling_round
"""


def upgrade() -> None:
    """Add the columns, and cover them in the report's index."""
    op.execute(SCHEMA)
