"""Letters to post, the letterhead, and the journal date of applications on paper."""

from alembic import op

revision = "documents_0032"
down_revision = "documents_0031"
branch_labels = None
depends_on = None

PERSONS = "case_id IN (SELECT case_id FROM case_access WHERE private_party IS NOT NULL)"


def upgrade() -> None:
    """Add the columns, and correct what release 0.4 stored for persons' cases."""
    op.execute("ALTER TABLE utility ADD COLUMN letterhead jsonb")
    op.execute("ALTER TABLE case_access ADD COLUMN postal_address text")
    op.execute("""
        ALTER TABLE document ADD COLUMN private_party boolean NOT NULL DEFAULT false,
            ADD COLUMN posting text, ADD COLUMN posted_on date, ADD COLUMN received_on date
    """)
    op.execute("""
        CREATE INDEX ix_document_posting ON document (utility, posting, created_at)
            WHERE posting IS NOT NULL
    """)
    op.execute("""
        UPDATE case_access SET postal_address = coalesce((
            SELECT coalesce(content #>> '{addressee,address}', (
                SELECT string_agg(line, ', ' ORDER BY place)
                FROM jsonb_array_elements_text(content -> 'recipient') WITH ORDINALITY
                    AS lines (line, place) WHERE place > 1))
            FROM letter_job WHERE letter_job.case_id = case_access.case_id
            ORDER BY created_at LIMIT 1), '')
        WHERE private_party IS NOT NULL
    """)
    op.execute(f"""
        UPDATE document SET private_party = true
        WHERE {PERSONS} AND journal_type IN ('I', 'U') AND coalesce(firm_id, '') = ''
    """)  # noqa: S608 - a constant
    op.execute("""
        UPDATE document SET posting = 'waiting' FROM case_access
        WHERE case_access.case_id = document.case_id AND case_access.private_party IS NOT NULL
            AND case_access.firm_id = '' AND letter IS NOT NULL AND letter <> 'appeal'
    """)
    # The periodic task extends these shieldings to the other entries that name the person.
    op.execute("""
        UPDATE shielding SET apply_at = 'epoch' FROM document
        WHERE document.id = document_id AND private_party AND source = 'application'
            AND lifted_at IS NULL
    """)
    # An application was journalled as of its day of receipt. Its receipt has the true time.
    op.execute(f"""
        UPDATE document SET received_on = (sent_at AT TIME ZONE 'Europe/Oslo')::date,
            sent_at = coalesce((SELECT min(created_at) FROM document AS receipt
                WHERE receipt.case_id = document.case_id AND receipt.letter = 'receipt'), sent_at)
        WHERE {PERSONS} AND source = 'application'
    """)  # noqa: S608 - a constant
    op.execute("""
        INSERT INTO archive_entry (document_id, utility, case_id, state, queued_at, due_at)
        SELECT id, utility, case_id, 'waiting', now(), sent_at
        FROM document JOIN archive_settings USING (utility)
        WHERE received_on IS NOT NULL AND journal_sequence IS NOT NULL AND removed_at IS NULL
            AND (sent_at AT TIME ZONE 'Europe/Oslo')::date >= since
        ON CONFLICT DO NOTHING
    """)
