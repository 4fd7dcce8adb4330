"""Public fuzzy search for firms, and detection of possible duplicates."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row, text
from sqlalchemy.orm import Session

from services.identity.contract.types.registry import SimilarFirm
from services.identity.model.firms import Firm

MAX_HITS = 20
MIN_SIMILARITY = "0.4"
"""Minimum pg_trgm word similarity (0 to 1) for a name to match."""
_PUBLIC = r"""
    SELECT firm.firm_id, known.name, firm.orgnr, known.municipality,
        known.status = 'approved' AS approved
    FROM firm_at_utility known JOIN firm USING (firm_id)
    WHERE known.utility = :utility AND known.status IN ('waiting', 'approved')
"""
"""Base query that selects the public columns of publicly visible firms."""
_ONE = text(_PUBLIC + " AND firm.firm_id = :firm_id")
_PREPARE = text("SELECT folded(:q), set_config('pg_trgm.word_similarity_threshold', :least, true)")
_SEARCH = text(
    _PUBLIC
    + r"""
      AND (folded(:q) <% folded(known.name)
        OR folded(known.name) LIKE '%' || :pattern || '%'
        OR (:digits <> '' AND firm.orgnr LIKE :digits || '%'))
    ORDER BY
        CASE WHEN :digits <> '' AND firm.orgnr LIKE :digits || '%' THEN 3
             WHEN folded(known.name) LIKE :pattern || '%' THEN 2
             WHEN folded(known.name) LIKE '%' || :pattern || '%' THEN 1
             ELSE 0 END DESC,
        round(word_similarity(folded(:q), folded(known.name))::numeric, 2) DESC,
        known.name COLLATE "nb-NO-x-icu", firm.orgnr
    LIMIT :most
    """
)
_NUMBER = re.compile(r"[\d\s]+")
_WILD = re.compile(r"([\\%_])")
MAX_SIMILAR = 5
_SIMILAR = text(
    """
    SELECT firm.firm_id, known.name, firm.orgnr, known.municipality, known.status,
        array_remove(ARRAY[
            CASE WHEN similarity(folded(known.name), folded(own.name)) >= 0.55 THEN 'name' END,
            CASE WHEN firm.address <> '' AND folded(firm.address) = folded(:address)
                THEN 'address' END,
            CASE WHEN coalesce(firm.main_orgnr, firm.orgnr) = :main THEN 'main_unit' END
        ], NULL) AS alike
    FROM firm_at_utility known JOIN firm USING (firm_id)
        JOIN firm_at_utility own ON own.firm_id = :firm_id AND own.utility = known.utility
    WHERE known.utility = :utility AND firm.firm_id <> :firm_id AND known.status <> 'merged'
      AND (folded(known.name) % folded(own.name)
        OR (firm.address <> '' AND folded(firm.address) = folded(:address))
        OR firm.orgnr = :main OR firm.main_orgnr = :main)
    """
)
"""SQL query that finds possible duplicates of a firm.

The `%` operator prefilters by index, with a looser threshold (0.3) than the `alike` column uses.
"""


def find_public(session: Session, firm_id: str, utility: str) -> Row[Any] | None:
    """Return a firm's public details, or None if it is not publicly searchable."""
    return session.execute(_ONE, {"firm_id": firm_id, "utility": utility}).one_or_none()


def search(session: Session, q: str, utility: str) -> Sequence[Row[Any]]:
    """Return up to 20 of the utility's firms, by best match, then in Norwegian name order.

    Digits match the start of the organisation number. Rejected and suspended firms are excluded.
    """
    digits = "".join(q.split()) if _NUMBER.fullmatch(q) else ""
    pattern = session.execute(_PREPARE, {"q": q, "least": MIN_SIMILARITY}).scalar_one()
    return session.execute(
        _SEARCH,
        {
            "q": q,
            "pattern": _WILD.sub(r"\\\1", pattern),
            "digits": digits,
            "utility": utility,
            "most": MAX_HITS,
        },
    ).all()


def find_similar(session: Session, firm: Firm, utility: str) -> list[SimilarFirm]:
    """Return up to five possible duplicates by name, address or main unit, closest first."""
    rows = session.execute(
        _SIMILAR,
        {
            "firm_id": firm.firm_id,
            "utility": utility,
            "address": firm.address,
            "main": firm.main_orgnr or firm.orgnr,
        },
    ).all()
    found = [SimilarFirm.model_validate(dict(row._mapping)) for row in rows if row.alike]
    return sorted(found, key=lambda firm: (-len(firm.alike), firm.name, firm.firm_id))[:MAX_SIMILAR]
