"""Assignment of gap-free running numbers per utility and year."""

from __future__ import annotations

from sqlalchemy import text
from sqlalchemy.orm import Session

BATCH_SIZE = 500
_REGISTER = text(
    """
    WITH waiting AS MATERIALIZED (
        SELECT id, document.utility, case_id, sent_at, journal_number, firm_name,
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
        SELECT id, year, firm_name, last + 1 - row_number() OVER (
            PARTITION BY utility, year ORDER BY sent_at DESC, case_id DESC, journal_number DESC
        ) AS sequence
        FROM waiting JOIN counted USING (utility, year)
    )
    UPDATE document SET journal_year = year, journal_sequence = sequence,
        correspondent = CASE WHEN correspondent = '' AND journal_type IN ('I', 'U')
            THEN firm_name ELSE correspondent END
    FROM numbered WHERE document.id = numbered.id RETURNING 1
    """
)


def register_next(session: Session) -> int:
    """Number the oldest accepted entries that have no running number, and return their count.

    An entry without a correspondent gets the applicant firm. Entries of a case from an earlier
    release wait until the cases service has published the case's names.
    """
    return len(session.execute(_REGISTER, {"limit": BATCH_SIZE}).all())
