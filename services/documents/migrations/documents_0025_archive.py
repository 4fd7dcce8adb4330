"""The hand-over of journal entries to the archive."""

from alembic import op

revision = "documents_0025"
down_revision = "documents_0024"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Nothing is handed over until a utility sets its first day."""
    op.execute(
        """
        CREATE TABLE archive_settings (
            utility text NOT NULL, since date, recipient text NOT NULL, archive_part text NOT NULL,
            unit text NOT NULL, classification_system text NOT NULL, class_id text NOT NULL,
            queued jsonb NOT NULL,
            CONSTRAINT pk_archive_settings PRIMARY KEY (utility));
        CREATE TABLE archive_case (
            case_id text NOT NULL, utility text NOT NULL, year integer NOT NULL,
            sequence integer NOT NULL, is_manual boolean NOT NULL,
            CONSTRAINT pk_archive_case PRIMARY KEY (case_id));
        CREATE TABLE archive_entry (
            document_id text COLLATE "C" NOT NULL, utility text NOT NULL, case_id text NOT NULL,
            state text NOT NULL, queued_at timestamptz NOT NULL, due_at timestamptz NOT NULL,
            message_id text, attempts integer NOT NULL DEFAULT 0,
            is_attempted boolean NOT NULL DEFAULT false, amended_at timestamptz,
            has_end_date boolean NOT NULL DEFAULT false, cause text,
            detail text NOT NULL DEFAULT '', number text NOT NULL DEFAULT '',
            filed_at timestamptz, filed_by text NOT NULL DEFAULT '',
            CONSTRAINT pk_archive_entry PRIMARY KEY (document_id));
        CREATE INDEX ix_archive_entry_case_id ON archive_entry (case_id);
        CREATE INDEX ix_archive_entry_utility_state ON archive_entry (utility, state);
        CREATE INDEX ix_archive_entry_due ON archive_entry (due_at, document_id)
            WHERE state IN ('waiting', 'sent');
        CREATE TABLE archive_reference (
            reference text NOT NULL, utility text NOT NULL, case_id text NOT NULL,
            document_id text NOT NULL, message_id text NOT NULL, is_update boolean NOT NULL,
            CONSTRAINT pk_archive_reference PRIMARY KEY (reference));
        CREATE INDEX ix_archive_reference_case_id ON archive_reference (case_id);
        CREATE TABLE archive_reply (
            id text COLLATE "C" NOT NULL, reference text NOT NULL,
            received_at timestamptz NOT NULL, answer jsonb NOT NULL,
            CONSTRAINT pk_archive_reply PRIMARY KEY (id));
        """
    )
