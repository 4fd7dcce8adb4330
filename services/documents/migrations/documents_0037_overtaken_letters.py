"""Store what a letter promises and where it was posted, and the reminders of access requests."""

from alembic import op

revision = "documents_0037"
down_revision = "documents_0036"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute("""
        ALTER TABLE document ADD COLUMN posted_to text, ADD COLUMN promised_until date,
            ADD COLUMN subject text;
        ALTER TABLE access_request ADD COLUMN reminded_of date;
        UPDATE document d SET promised_until = coalesce(
            (j.content ->> 'due_on')::date,
            (coalesce(j.content ->> 'due_at', j.content ->> 'expected_by')::timestamptz
                AT TIME ZONE 'Europe/Oslo')::date - 1)
        FROM letter_job j WHERE j.document_id = d.id AND d.posting = 'waiting'
            AND d.letter IN ('deficiency', 'interim', 'advance_notice', 'repair_order')
    """)
