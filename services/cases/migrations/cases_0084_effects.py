"""Store other cases' effects on a case, and the drawings that its form lacks."""

from alembic import op

revision = "cases_0084"
down_revision = "cases_0083"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """A periodic task derives the effects of the cases that were submitted before."""
    op.execute("""
        ALTER TABLE "case" ADD COLUMN effects jsonb, ADD COLUMN sent_drawings jsonb;
        CREATE TABLE effect_backlog (
            case_id text NOT NULL,
            CONSTRAINT pk_effect_backlog PRIMARY KEY (case_id)
        );
        INSERT INTO effect_backlog
        SELECT DISTINCT named.id FROM "case" follower JOIN "case" named
            ON named.utility = follower.utility AND named.number = follower.form ->> 'followed_case'
        WHERE follower.type IN ('DISP', 'REV') AND follower.submitted_at IS NOT NULL
    """)
