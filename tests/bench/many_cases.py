"""Bulk-load synthetic cases directly into the cases database.

The distribution resembles several years of use: 2 % open cases, one firm with 5 % of all, two
thousand other firms, several zones, forty caseworkers and the properties of `town`. 1.5 % are
approved or under construction. A fifth of the cases have a message, and open cases have the
proposal or deficiency letter that their status implies.
"""

from __future__ import annotations

import io
import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from random import Random
from typing import Any

import psycopg2
from sqlalchemy.dialects.postgresql import JSONB

from services.cases.model import Case, CaseHistory, CaseMessage, Letter
from services.cases.model.base import Json
from services.chassis import clock
from tests.bench import town

TITLES = ("Ny stikkledning", "Bytte av vannmåler", "Lekkasje i kjeller", "Omlegging av spillvann")
OWNERS = ("Per Eier", "Kari Grunneier", "Borettslaget Åpningen", "Muffe Eiendom AS 311153056")
TYPES = (("RORM", "decision", "notice"), ("FORH", "statement", "statement"))
RARE_TYPE = ("PASL-FETT", "decision", "application")
TRENCH_TYPE = ("SAN", "decision", "application")
OPEN = ("received", "in_progress", "information_requested", "supplemented", "awaiting_approval")
ENDED = ("approved", "approved_with_conditions", "refused", "withdrawn")
ZONES = ("nord", "sor", "fordeling")
WORKERS, FIRMS = 40, 2000
OPEN_SHARE, GIANT_SHARE, RARE_SHARE = 0.02, 0.05, 0.002
APPROVED = ("approved", "approved_with_conditions")
BUILT_WITHIN, STARTED_AFTER = timedelta(days=60), timedelta(days=30)
"""The ages at which an approved case is closed, and at which it is under construction."""
METER_EVERY = 8
CHUNK = 20_000
COLUMNS = [column for column in Case.__table__.columns if column.computed is None]
HISTORY = list(CaseHistory.__table__.columns)
MESSAGES, LETTERS = list(CaseMessage.__table__.columns), list(Letter.__table__.columns)
MESSAGE_EVERY = 5
MESSAGE_TEXTS = (
    "Vi starter gravingen mandag.",
    "Kan dere sende ledningskart?",
    "Ny vannmåler er satt inn.",
)
EMPTY: dict[type, Any] = {dict: {}, list: [], int: 0, str: "", bool: False}
"""Default values, by Python type, for NOT NULL columns that the generator omits."""


@dataclass(frozen=True)
class Crowd:
    """The tenant, largest firm and one caseworker that the generated cases belong to."""

    utility: str
    firm_id: str
    firm_name: str
    firm_orgnr: str
    worker_id: str


def copy_cases(superuser_url: str, database: str, crowd: Crowd, first: int, last: int) -> None:
    """Add the cases numbered from `first` up to `last`; each has one entry in its history."""
    address = superuser_url.replace("postgresql+psycopg2", "postgresql").rpartition("/")[0]
    connection = psycopg2.connect(f"{address}/{database}")
    try:
        with connection, connection.cursor() as cursor:
            cursor.execute("SET session_replication_role = replica")
            indexes = _indexes(cursor)
            cursor.execute("SELECT code, max(version) FROM case_type_version GROUP BY code")
            versions = dict(cursor.fetchall())
            for name in indexes:
                cursor.execute(f"DROP INDEX {name}")
            for start in range(first, last, CHUNK):
                made = [_case(crowd, number) for number in range(start, min(last, start + CHUNK))]
                made = [row | {"type_version": versions[row["type"]]} for row in made]
                _copy(cursor, '"case"', COLUMNS, made)
                _copy(cursor, "case_history", HISTORY, [_entry(row) for row in made])
                messages = [_message(row) for row in made[::MESSAGE_EVERY]]
                _copy(cursor, "case_message", MESSAGES, messages)
                _copy(cursor, "letter", LETTERS, [_letter(row) for row in made if row["due_at"]])
            cursor.execute("SET maintenance_work_mem = '512MB'")
            for statement in indexes.values():
                cursor.execute(statement)
        connection.autocommit = True
        with connection.cursor() as cursor:
            cursor.execute('VACUUM (ANALYZE) "case", case_history, case_message, letter')
            # A task that waited for the copy's locks holds an older snapshot, which keeps the first
            # vacuum from marking any page as visible.
            cursor.execute('VACUUM "case"')
            cursor.execute("CHECKPOINT")
    finally:
        connection.close()


def _indexes(cursor: Any) -> dict[str, str]:
    """Map the indexes that are faster to rebuild after the copy to their definitions."""
    cursor.execute(
        "SELECT indexname, indexdef FROM pg_indexes WHERE tablename = 'case'"
        " AND indexname LIKE 'ix\\_%'"
    )
    return dict(cursor.fetchall())


def _copy(cursor: Any, table: str, columns: Sequence[Any], rows: list[dict[str, Any]]) -> None:
    cursor.execute(f"TABLE {table} LIMIT 0")
    present = {each.name for each in cursor.description}  # a reference release lacks some
    columns = [column for column in columns if column.name in present]
    lines = ("\t".join(_field(_said(row, column)) for column in columns) + "\n" for row in rows)
    content = io.StringIO("".join(lines))
    names = ", ".join(column.name for column in columns)
    cursor.copy_expert(f"COPY {table} ({names}) FROM STDIN", content)


def _said(row: dict[str, Any], column: Any) -> Any:
    if column.name in row or column.nullable:
        return row.get(column.name)
    if column.default is not None and column.default.is_callable:
        return column.default.arg(None)
    return EMPTY[_python(column)]


def _python(column: Any) -> type:
    return dict if isinstance(column.type, JSONB | Json) else column.type.python_type


def _field(value: Any) -> str:
    match value:
        case None:
            return "\\N"
        case bool():
            return "t" if value else "f"
        case dict() | list():
            text = json.dumps(value, ensure_ascii=False)
        case datetime():
            text = value.isoformat()
        case _:
            text = str(value)
    return text.replace("\\", "\\\\").replace("\t", " ").replace("\n", "\\n")


def _entry(case: dict[str, Any]) -> dict[str, Any]:
    return {
        "case_id": case["id"],
        "sequence": 1,
        "at": case["updated_at"],
        "action": "receive",
        "status": case["status"],
        "by_audience": "system",
        "by_id": "cases",
        "by_name": "",
        "internal": False,
        "facts": {},
    }


def _message(case: dict[str, Any]) -> dict[str, Any]:
    return {
        **{name: case[name] for name in ("id", "utility", "firm_id", "firm_name", "firm_orgnr")},
        "case_id": case["id"],
        "number": 1,
        "kind": "notice",
        "document_ids": [],
        "side": "firm",
        "text": Random(case["id"]).choice(MESSAGE_TEXTS),
        "by_id": case["contact_id"],
        "by_name": case["contact_name"],
        "at": case["updated_at"],
    }


def _letter(case: dict[str, Any]) -> dict[str, Any]:
    """Return an open deficiency letter, marked as reminded so that periodic tasks skip it."""
    return {
        **dict.fromkeys(
            ("asked_due_at", "due_at", "reminded_of", "overdue_told_at"), case["due_at"]
        ),
        "case_id": case["id"],
        "number": 1,
        "utility": case["utility"],
        "severity": "minor",
        "sent_at": case["updated_at"],
    }


def _proposal(worker_id: str | None) -> dict[str, Any]:
    author = {"person_id": worker_id, "name": "Saksbehandler"}
    return {"outcome": "approved", "text": "Vurdert etter forskriften.", "proposed_by": author}


def _case(crowd: Crowd, number: int) -> dict[str, Any]:
    """Return a case row, deterministic for each number except that dates are relative to now."""
    dice = Random(number)
    code, lifecycle, class_ = RARE_TYPE if dice.random() < RARE_SHARE else dice.choice(TYPES)
    is_open = dice.random() < OPEN_SHARE
    status = dice.choice(OPEN if is_open else ENDED)
    giant = dice.random() < GIANT_SHARE
    firm = dice.randrange(FIRMS)
    worker = dice.randrange(WORKERS)
    age = timedelta(minutes=dice.randrange(60 * 24 * (60 if is_open else 2000)))
    at = clock.now() - age
    if status in APPROVED and age > STARTED_AFTER:
        status = "closed" if age > BUILT_WITHIN else "under_construction"
    if lifecycle == "statement" and status in {*APPROVED, "under_construction"}:
        code, lifecycle, class_ = TRENCH_TYPE
    places = town.pick_places(dice)
    return {
        "id": f"0bench{number:026d}",
        "utility": crowd.utility,
        "type": code,
        "type_title": {"nb": code.title(), "nn": code.title(), "en": code.title()},
        "type_text": "Rørleggermelding" if code == "RORM" else code,
        "case_class": class_,
        "lifecycle": lifecycle,
        "title": dice.choice(TITLES),
        "status": status,
        "ball": ("firm" if status == "information_requested" else "utility")
        if is_open
        else "nobody",
        "moves": 1,
        "version": 3,
        "number": f"VA-{2000 + number // 1_000_000}-{number % 1_000_000:06d}",
        "firm_id": crowd.firm_id if giant else f"benchfirm{firm}",
        "firm_name": crowd.firm_name if giant else f"Firma nr {firm} AS",
        "firm_orgnr": crowd.firm_orgnr if giant else f"3{firm:08d}",
        "contact_id": "bench",
        "contact_name": "Ada Rørvik",
        "caseworker_id": _worker(crowd, status, worker),
        "caseworker_name": None if status == "received" else f"Saksbehandler {worker}",
        "proposal": _proposal(_worker(crowd, status, worker))
        if status == "awaiting_approval"
        else None,
        "zone": dice.choice(ZONES),
        "place": places[0]["address"],
        "property_text": town.property_text(places),
        "urgent": False,
        "client_text": OWNERS[number % len(OWNERS)],
        "form": _form(code, number, places, at),
        "created_at": at,
        "updated_at": at,
        "submitted_at": at,
        "received_at": at,
        "complete_at": at,
        "started_at": at + STARTED_AFTER if status == "under_construction" else None,
        "expected_by": at + timedelta(weeks=3) if is_open else None,
        "due_at": at + timedelta(weeks=3) if status == "information_requested" else None,
    }


def _form(code: str, number: int, places: list[dict[str, Any]], at: datetime) -> dict[str, Any]:
    """Return the answers: a separator, a meter or a trench, depending on the type."""
    form = {"properties": places, "description": "Graving i vei. " * 20}
    if code == RARE_TYPE[0]:
        return {**form, "separator_make": "Fettfang NS4", "separator_size": 4}
    start = (at + STARTED_AFTER).date().isoformat()
    if code == TRENCH_TYPE[0]:
        return {**form, "route": [town.route_from(places[0])], "planned_start": start}
    if code == "RORM" and number % METER_EVERY == 0:
        meter = {"meter_work": "new", "new_meter_number": f"B{number:08d}"}
        return {**form, "work_kind": "water_meter", **meter}
    return form


def _worker(crowd: Crowd, status: str, worker: int) -> str | None:
    """Return the caseworker's id, or None for a newly received case."""
    if status == "received":
        return None
    return crowd.worker_id if worker == 0 else f"benchworker{worker}"
