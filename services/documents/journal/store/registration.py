"""Assignment of gap-free running numbers per utility and year."""

from __future__ import annotations

from sqlalchemy import text
from sqlalchemy.orm import Session

BATCH_SIZE = 500
_REGISTER = text(
    """
    WITH waiting AS MATERIALIZED (
        SELECT id, document.utility, case_id, sent_at, journal_number, CASE
                WHEN letter <> 'completion' THEN coalesce((
                    SELECT CASE WHEN letter = 'appeal' THEN content #>> '{body,nb}' ELSE
                        coalesce(content #>> '{firm,name}', content #>> '{recipient,0}') END
                    FROM letter_job WHERE letter_job.case_id = document.case_id
                        AND document_id = document.id
                ), CASE WHEN letter = 'appeal' THEN 'Klageinstansen' ELSE firm_name END)
                WHEN document.private_party THEN coalesce(case_access.private_party, firm_name)
                WHEN document.firm_id <> case_access.firm_id THEN uploader_name
                ELSE firm_name END AS party,
            extract(year FROM sent_at AT TIME ZONE 'Europe/Oslo')::int AS year
        FROM document JOIN case_access USING (case_id)
        WHERE journal_number IS NOT NULL AND journal_sequence IS NULL AND state = 'accepted'
            AND redacts IS NULL AND type <> ''
        ORDER BY sent_at, case_id, journal_number LIMIT :limit
        FOR UPDATE OF document SKIP LOCKED
    ), counted AS (
        INSERT INTO journal_counter AS counter (utility, year, last)
        SELECT utility, year, count(*) FROM waiting GROUP BY utility, year ORDER BY utility, year
        ON CONFLICT (utility, year) DO UPDATE SET last = counter.last + excluded.last
        RETURNING utility, year, last
    ), numbered AS (
        SELECT id, year, party, last + 1 - row_number() OVER (
            PARTITION BY utility, year ORDER BY sent_at DESC, case_id DESC, journal_number DESC
        ) AS sequence
        FROM waiting JOIN counted USING (utility, year)
    )
    UPDATE document SET journal_year = year, journal_sequence = sequence,
        correspondent = CASE WHEN correspondent = '' AND journal_type IN ('I', 'U')
            THEN party ELSE correspondent END
    FROM numbered WHERE document.id = numbered.id RETURNING 1
    """
)


def register_next(session: Session) -> int:
    """Number the oldest accepted entries that have no running number, and return their count.

    An entry without a correspondent gets a letter's addressee, the uploader if that was another
    firm's user, or else the applicant at the time. A completion letter reaches the client through
    the firm. Entries of a case from an earlier release wait until its names are published.
    """
    return len(session.execute(_REGISTER, {"limit": BATCH_SIZE}).all())
