"""Running numbers per year, senders and recipients, generated entries and corrections."""

from alembic import op

revision = "documents_0023"
down_revision = "documents_0022"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing entries get their running numbers from the periodic task, oldest first."""
    op.execute(
        """
        ALTER TABLE case_access
            ADD type text NOT NULL DEFAULT '', ADD type_title text NOT NULL DEFAULT '',
            ADD title text NOT NULL DEFAULT '', ADD place text NOT NULL DEFAULT '',
            ADD firm_name text NOT NULL DEFAULT '', ADD firm_orgnr text NOT NULL DEFAULT '',
            ADD caseworker text NOT NULL DEFAULT '';
        ALTER TABLE document
            ADD record text, ADD source text, ADD correspondent text NOT NULL DEFAULT '',
            ADD journal_year integer, ADD journal_sequence integer, ADD amended_at timestamptz;
        CREATE UNIQUE INDEX uq_document_case_id_source ON document (case_id, source)
            WHERE source IS NOT NULL;
        CREATE UNIQUE INDEX uq_document_running_number
            ON document (utility, journal_year, journal_sequence)
            WHERE journal_sequence IS NOT NULL;
        CREATE INDEX ix_document_unregistered ON document (sent_at)
            WHERE journal_number IS NOT NULL AND journal_sequence IS NULL
                AND state = 'accepted' AND redacts IS NULL;
        CREATE INDEX ix_document_amended ON document (amended_at) WHERE amended_at IS NOT NULL;
        CREATE TABLE journal_counter (
            utility text NOT NULL, year integer NOT NULL, last integer NOT NULL,
            CONSTRAINT pk_journal_counter PRIMARY KEY (utility, year));
        CREATE TABLE record_sheet (
            document_id text NOT NULL, utility text NOT NULL, sheet jsonb NOT NULL,
            CONSTRAINT pk_record_sheet PRIMARY KEY (document_id));
        CREATE TABLE entry_correction (
            id text NOT NULL, utility text NOT NULL, document_id text NOT NULL,
            field text NOT NULL, old text NOT NULL, new text NOT NULL, reason text NOT NULL,
            at timestamptz NOT NULL, by_id text NOT NULL, by_name text NOT NULL,
            CONSTRAINT pk_entry_correction PRIMARY KEY (id));
        CREATE INDEX ix_entry_correction_document_id ON entry_correction (document_id);
        CREATE TABLE public_journal (
            utility text NOT NULL, since date, delay_days integer NOT NULL,
            CONSTRAINT pk_public_journal PRIMARY KEY (utility));
        """
    )
