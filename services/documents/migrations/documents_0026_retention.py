"""Retention rules, the log of disposals, and indexes for searching the journal."""

from alembic import op

revision = "documents_0026"
down_revision = "documents_0025"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The search indexes start empty, because no entry has a running number yet."""
    op.execute(
        """
        CREATE TABLE retention_rule (
            id text NOT NULL, utility text NOT NULL, type text NOT NULL, years integer NOT NULL,
            basis text NOT NULL, proposed_at timestamptz NOT NULL, proposed_by_id text NOT NULL,
            proposed_by_name text NOT NULL, approved_at timestamptz, approved_by_name text,
            ended_at timestamptz, CONSTRAINT pk_retention_rule PRIMARY KEY (id));
        CREATE UNIQUE INDEX uq_retention_rule_in_force ON retention_rule (utility, type)
            WHERE ended_at IS NULL AND approved_at IS NOT NULL;
        CREATE UNIQUE INDEX uq_retention_rule_proposed ON retention_rule (utility, type)
            WHERE ended_at IS NULL AND approved_at IS NULL;
        CREATE TABLE disposal (
            case_id text NOT NULL, utility text NOT NULL, number text NOT NULL,
            rule_id text NOT NULL, ordered_at timestamptz NOT NULL, disposed_at timestamptz,
            archive_number text NOT NULL, documents integer NOT NULL,
            CONSTRAINT pk_disposal PRIMARY KEY (case_id));
        CREATE INDEX ix_disposal_done ON disposal (utility, disposed_at);
        CREATE FUNCTION journal_words(text, text, text) RETURNS tsvector
            LANGUAGE sql IMMUTABLE PARALLEL SAFE RETURN to_tsvector(
                'simple', regexp_replace($1 || ' ' || $2 || ' ' || $3, '[[:punct:]]', ' ', 'g'));
        CREATE INDEX ix_document_words ON document
            USING gin (journal_words(title, correspondent, filename))
            WHERE journal_sequence IS NOT NULL;
        CREATE INDEX ix_case_access_words ON case_access
            USING gin (journal_words(type_title, title, place)) WHERE received AND type <> '';
        CREATE INDEX ix_case_access_number ON case_access (utility, number);
        """
    )
