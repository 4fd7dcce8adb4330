"""Add firms' requests for more time and for takeovers, and the time of the completion letter."""

from alembic import op

revision = "cases_0051"
down_revision = "cases_0050"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The new column of `case` is nullable, so its rows are not rewritten."""
    op.execute(
        """
        CREATE TABLE firm_request (
            id text NOT NULL,
            utility text NOT NULL,
            case_id text NOT NULL,
            kind text NOT NULL,
            state text NOT NULL,
            firm_id text NOT NULL,
            firm jsonb NOT NULL,
            applicant_id text NOT NULL,
            asked_by jsonb NOT NULL,
            asked_at timestamptz NOT NULL,
            reason text NOT NULL,
            deadline timestamptz,
            until date,
            expires_at timestamptz NOT NULL,
            answer text NOT NULL,
            settled_by jsonb,
            settled_at timestamptz,
            CONSTRAINT pk_firm_request PRIMARY KEY (id),
            CONSTRAINT fk_firm_request_case_id FOREIGN KEY (case_id) REFERENCES "case" (id)
        );
        CREATE INDEX ix_firm_request_case_id ON firm_request (case_id);
        CREATE INDEX ix_firm_request_recent ON firm_request (utility, asked_at);
        CREATE INDEX ix_firm_request_waiting ON firm_request (utility) WHERE state = 'waiting';

        CREATE TABLE takeover_attempt (
            id text NOT NULL,
            utility text NOT NULL,
            firm_id text NOT NULL,
            at timestamptz NOT NULL,
            CONSTRAINT pk_takeover_attempt PRIMARY KEY (id)
        );

        ALTER TABLE "case" ADD COLUMN completion_letter_at timestamptz
        """
    )
