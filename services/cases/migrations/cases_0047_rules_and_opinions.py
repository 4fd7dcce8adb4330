"""Add routing and acceptance rules, units, and opinions."""

from alembic import op

revision = "cases_0047"
down_revision = "cases_0046"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The new columns of `case` are nullable, so its rows are not rewritten."""
    op.execute(
        """
        CREATE TABLE case_rule (
            utility text NOT NULL,
            id text NOT NULL,
            version integer NOT NULL,
            kind text NOT NULL,
            position integer NOT NULL,
            terms jsonb NOT NULL,
            saved_at timestamptz,
            saved_by_id text,
            retired_at timestamptz,
            CONSTRAINT pk_case_rule PRIMARY KEY (utility, id, version)
        );
        CREATE UNIQUE INDEX ix_case_rule_current ON case_rule (utility, id)
            WHERE retired_at IS NULL;

        CREATE TABLE unit (
            id text NOT NULL,
            utility text NOT NULL,
            name text NOT NULL,
            email text NOT NULL,
            member_ids jsonb NOT NULL,
            CONSTRAINT pk_unit PRIMARY KEY (id)
        );
        CREATE INDEX ix_unit_utility ON unit (utility);

        CREATE TABLE opinion (
            id text NOT NULL,
            utility text NOT NULL,
            case_id text NOT NULL,
            unit_id text NOT NULL,
            unit_name text NOT NULL,
            question text NOT NULL,
            due_on date NOT NULL,
            asked_by jsonb NOT NULL,
            asked_at timestamptz NOT NULL,
            reminded_at timestamptz,
            answer text NOT NULL,
            closed_by jsonb,
            closed_at timestamptz,
            CONSTRAINT pk_opinion PRIMARY KEY (id),
            CONSTRAINT fk_opinion_case_id FOREIGN KEY (case_id) REFERENCES "case" (id)
        );
        CREATE INDEX ix_opinion_case_id ON opinion (case_id);
        CREATE INDEX ix_opinion_open ON opinion (utility, due_on) WHERE closed_at IS NULL;

        ALTER TABLE "case" ADD COLUMN intake_rules jsonb, ADD COLUMN accepted_by_rule jsonb
        """
    )
