"""The scope of a shielding, and access requests."""

from alembic import op

revision = "documents_0024"
down_revision = "documents_0023"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing shieldings still hide their documents from firms."""
    op.execute(
        """
        ALTER TABLE shielding
            ADD scope text NOT NULL DEFAULT 'party',
            ADD public_correspondent boolean NOT NULL DEFAULT false,
            ADD widened boolean NOT NULL DEFAULT false;
        CREATE TABLE access_request (
            id text NOT NULL, utility text NOT NULL, year integer NOT NULL,
            number integer NOT NULL, requester text NOT NULL, contact text NOT NULL,
            subject text NOT NULL, is_party boolean NOT NULL, language text NOT NULL,
            received_on date NOT NULL, due_on date NOT NULL, registered_by text NOT NULL,
            answered_at timestamptz, answered_by text NOT NULL, note text NOT NULL, letter jsonb,
            CONSTRAINT pk_access_request PRIMARY KEY (id));
        CREATE UNIQUE INDEX uq_access_request_number ON access_request (utility, year, number);
        CREATE TABLE requested_document (
            request_id text NOT NULL, document_id text NOT NULL, utility text NOT NULL,
            case_id text NOT NULL, case_number text NOT NULL, journal_number integer NOT NULL,
            dated_on date NOT NULL, title text NOT NULL, decision text, basis text NOT NULL,
            confirmed_revision integer, copy_id text,
            CONSTRAINT pk_requested_document PRIMARY KEY (request_id, document_id));
        CREATE INDEX ix_requested_document_case_id ON requested_document (case_id);
        """
    )
