"""Storage of which staff members have a case open."""

from __future__ import annotations

from datetime import timedelta

from services.cases.contract.types.parties import PersonRef
from services.chassis.db.planned import run_planned
from services.chassis.db.work import Work

LIFETIME = timedelta(seconds=60)
"""How long a report counts. The case page renews it three times in this period."""
_REPORT = """
INSERT INTO case_seen (person_id, case_id, at, open_until)
VALUES (%(me)s, %(case_id)s, %(now)s, %(until)s)
ON CONFLICT (person_id, case_id) DO UPDATE SET open_until = excluded.open_until
"""
_OTHERS = """
SELECT person_id, name FROM case_seen JOIN known_person USING (person_id)
WHERE case_id = %(case_id)s AND open_until > %(now)s AND person_id <> %(me)s
ORDER BY name, person_id
"""


def report(work: Work, case_id: str, *, present: bool) -> None:
    """Renew or withdraw the actor's presence, without changing when they last viewed the case."""
    until = work.now + LIFETIME if present else None
    values = {"me": work.actor.user_id, "case_id": case_id, "now": work.now, "until": until}
    run_planned(work.session, _REPORT, values)


def list_others(work: Work, case_id: str) -> list[PersonRef]:
    """Return the actor's colleagues who have the case open, sorted by name."""
    requested = {"me": work.actor.user_id, "case_id": case_id, "now": work.now}
    found = run_planned(work.session, _OTHERS, requested)
    return [PersonRef(person_id=person_id, name=name) for person_id, name in found]
