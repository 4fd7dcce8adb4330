"""Add orders, surveys and incidents to the generated cases of `many_cases`; safe to repeat."""

from __future__ import annotations

import json
from contextlib import closing
from random import Random
from typing import Any

import psycopg2

from deploy.local.description import Description
from tests.bench import town

INCIDENTS = 20_000
"""Resolved incidents with positions; `reference` gives the reference of each."""
ADD_ORDERS = """
INSERT INTO work_order (id, utility, number, case_id, firm_id, firm, kind, status, urgent, place,
    zone, crew, starts_at, ends_at, details, wasted_trips, log, created_at)
SELECT id || 's', utility, 'S-' || number, id, firm_id,
    jsonb_build_object('firm_id', firm_id, 'name', firm_name, 'orgnr', firm_orgnr),
    'shut_off', CASE status WHEN 'closed' THEN 'done' ELSE 'accepted' END, false, place, zone, '',
    starts_at, starts_at + interval '2 hours', '{"on_site": "Ada Rørvik, 55 50 00 01"}', 0, '[]',
    received_at
FROM (
    SELECT *, received_at + interval '45 days' AS starts_at FROM "case"
    WHERE id LIKE '0bench%' AND (status = 'under_construction'
        OR status = 'closed' AND right(id, 1) = '3')) AS built
ON CONFLICT DO NOTHING
"""
"""A shut-off for each case under construction, within 15 days of now, and a tenth of the closed."""
ADD_SURVEYS = """
INSERT INTO delivered_item (case_id, item, status, text, document_ids, taken, delivered_at, reason,
    checked_at)
SELECT id, 'survey', 'approved', '', '[]', '[]', received_at + interval '55 days', '',
    received_at + interval '58 days'
FROM "case" WHERE id LIKE '0bench%' AND status = 'closed' AND type = 'RORM' AND right(id, 1) = '3'
ON CONFLICT DO NOTHING
"""
COMPLETE_SURVEYED = """
UPDATE "case" SET completed_on = delivered_at FROM delivered_item
WHERE case_id = id AND id LIKE '0bench%' AND completed_on IS NULL
"""
ADD_INCIDENTS = """
INSERT INTO incident (reference, utility, reported_at, severity, report, source, source_count,
    state, rung_steps, texted_steps, resolved_at, facts, created_at)
SELECT reference, %(utility)s, at, 2, report || jsonb_build_object(
        'reference', reference, 'utility', %(utility)s, 'reported_at', at, 'severity', 2),
    '', 1, 'resolved', 0, 0, at, '{}', at
FROM jsonb_array_elements(%(reports)s) WITH ORDINALITY AS reports (report, n),
    LATERAL (SELECT now() - n * interval '2 hours' AS at,
        'A-Z' || translate(lpad(CAST(n AS text), 5, '0'), '01', 'XY') AS reference) AS made
ON CONFLICT DO NOTHING
"""


def add(testbed: Description, utility: str) -> None:
    """Add the rows that are missing, and update the planner's statistics."""
    reports = json.dumps([_report(number) for number in range(INCIDENTS)])
    _run(
        testbed,
        "cases",
        (ADD_ORDERS, ADD_SURVEYS, COMPLETE_SURVEYED, "VACUUM (ANALYZE) work_order, delivered_item"),
    )
    values = {"utility": utility, "reports": reports}
    _run(testbed, "notify", (ADD_INCIDENTS, "VACUUM (ANALYZE) incident"), values)


def reference(number: int) -> str:
    """Return the reference of a generated incident, numbered from 1."""
    return "A-Z" + f"{number:05d}".translate(str.maketrans("01", "XY"))


def _report(number: int) -> dict[str, Any]:
    place = town.pick_places(Random(f"incident {number}"))[0]
    return {
        "place": {part: place[part] for part in ("address", "gnr", "bnr", "lat", "lon")},
        "description": "Det står vann opp av veien.",
        "reporter": {"name": "Per Eier", "phone": "+4755500099"},
    }


def _run(
    testbed: Description, database: str, statements: tuple[str, ...], values: Any | None = None
) -> None:
    server = testbed.superuser_url.replace("postgresql+psycopg2", "postgresql").rpartition("/")[0]
    with closing(psycopg2.connect(f"{server}/{database}")) as connection:
        connection.autocommit = True
        with connection.cursor() as cursor:
            cursor.execute("SET session_replication_role = replica")
            for statement in statements:
                cursor.execute(statement, values)
