"""Queries for staged rows of a legacy import, which are retained after they are imported."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any, Literal, NamedTuple

from sqlalchemy import Row, delete, func, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.catalogue.legacy_words import vocabulary
from services.cases.contract.legacy_errors import LegacyRowNotFound
from services.cases.contract.operations.legacy_cases import ListLegacyRows
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.legacy_rows import Vocabulary, normalise_word
from services.cases.model import (
    Case,
    LegacyImportJob,
    LegacyValueMapping,
    StagedCase,
)
from services.cases.store import case_types, zones
from services.chassis.db import moving_lists

MAX_LISTED = 100
"""Maximum unknown type and status names listed; the next ones appear as these are mapped."""
_STAGE = """
INSERT INTO staged_case AS known (utility, number, line, upload, repeated, cells, mended, state,
    problems, orgnr, has_ended, moves, other)
SELECT %(utility)s, number, line, %(upload)s, other IS NOT NULL, cells, '{}'::jsonb, 'unread',
    '[]'::jsonb, '', false, 0, other
FROM jsonb_to_recordset(%(rows)s::jsonb)
    AS given (number text, line int, cells jsonb, other jsonb)
ON CONFLICT (utility, number) DO UPDATE SET
    (line, upload, repeated, cells, mended, state, other) = (
    SELECT
        CASE WHEN is_same THEN known.line ELSE excluded.line END,
        excluded.upload,
        stands_twice,
        CASE WHEN is_same THEN known.cells ELSE excluded.cells END,
        CASE WHEN is_same OR NOT differs THEN known.mended ELSE '{}'::jsonb END,
        CASE WHEN differs OR stands_twice <> known.repeated THEN 'unread' ELSE known.state END,
        CASE WHEN NOT stands_twice THEN NULL
            WHEN is_same AND known.other IS NOT NULL THEN known.other
            WHEN is_same AND differs
                THEN jsonb_build_object('line', excluded.line, 'cells', excluded.cells)
            ELSE excluded.other END
    FROM (SELECT known.upload = excluded.upload AS is_same,
            known.cells <> excluded.cells AS differs) AS file,
        LATERAL (SELECT CASE WHEN is_same
            THEN known.repeated OR ((differs OR excluded.repeated) AND known.mended = '{}')
            ELSE excluded.repeated AND (differs OR known.mended = '{}')
            END AS stands_twice) AS number)
RETURNING xmax = 0 AS is_new, state = 'unread' AS is_unread
"""
_WRITE_BACK = """
UPDATE staged_case SET state = given.state, problems = given.problems, orgnr = given.orgnr,
    has_ended = given.has_ended, case_id = given.case_id, moves = given.moves
FROM jsonb_to_recordset(%(rows)s::jsonb) AS given (number text, state text, problems jsonb,
    orgnr text, has_ended boolean, case_id text, moves int)
WHERE utility = %(utility)s AND staged_case.number = given.number
"""
_PROBLEMS = text(
    """
    SELECT problem ->> 'column' AS column, problem ->> 'code' AS code,
        (problem ->> 'keeps_out')::boolean AS keeps_out, count(*) AS rows
    FROM staged_case, jsonb_array_elements(problems) AS problem
    WHERE utility = :utility GROUP BY 1, 2, 3 ORDER BY 3 DESC, 4 DESC, 1, 2
    """
)
_WORDS = text(
    """
    SELECT problem ->> 'column' AS column, (cells || mended) ->> (problem ->> 'column') AS written,
        count(*) AS rows
    FROM staged_case, jsonb_array_elements(problems) AS problem
    WHERE utility = :utility AND problem ->> 'code' = 'word_unknown'
    GROUP BY 1, 2 ORDER BY 3 DESC, 1, 2 LIMIT :most
    """
)
_LOST = text(
    """
    SELECT count(*) FROM staged_case
    LEFT JOIN "case" ON "case".id = case_id AND "case".number = staged_case.number
    WHERE staged_case.utility = :utility AND state = 'done' AND "case".id IS NULL
    """
)


class StageCounts(NamedTuple):
    """Counts of new, changed and unchanged rows in a staged upload."""

    new: int
    changed: int
    unchanged: int


def stage(
    session: Session, utility: str, upload: str, rows: Sequence[dict[str, Any]]
) -> StageCounts:
    """Upsert rows by case number. If a number is repeated in a file, its first row wins."""
    given = {"utility": utility, "upload": upload, "rows": json.dumps(rows, ensure_ascii=False)}
    written = session.connection().exec_driver_sql(_STAGE, given).all()
    new = sum(row.is_new for row in written)
    changed = sum(row.is_unread and not row.is_new for row in written)
    return StageCounts(new, changed, len(written) - new - changed)


def lock_due(
    session: Session, state: Literal["unread", "ready"], limit: int
) -> Sequence[StagedCase]:
    """Lock the next batch of one utility's rows in `state`; "ready" only if its import is running.

    The rows are detached from the session: save changes with `write_back`.
    """
    due = StagedCase.state == state
    if state == "ready":
        due &= StagedCase.utility.in_(
            select(LegacyImportJob.utility).where(LegacyImportJob.running)
        )
    by_turn = (StagedCase.utility, StagedCase.line, StagedCase.number)
    utility = session.scalar(select(StagedCase.utility).where(due).order_by(*by_turn).limit(1))
    if utility is None:
        return []
    rows = session.scalars(
        select(StagedCase)
        .where(due, StagedCase.utility == utility)
        .order_by(*by_turn)
        .limit(limit)
        .with_for_update(skip_locked=True)
    ).all()
    for row in rows:
        session.expunge(row)
    return rows


def write_back(session: Session, rows: Sequence[StagedCase]) -> None:
    """Save the processing results of one utility's rows in a single statement."""
    written = [
        {
            "number": row.number,
            "state": row.state,
            "problems": [problem.model_dump(mode="json") for problem in row.problems],
            "orgnr": row.orgnr,
            "has_ended": row.has_ended,
            "case_id": row.case_id,
            "moves": row.moves,
        }
        for row in rows
    ]
    given = {"utility": rows[0].utility, "rows": json.dumps(written, ensure_ascii=False)}
    session.connection().exec_driver_sql(_WRITE_BACK, given)


def get_vocabulary(session: Session, utility: str, at: datetime) -> Vocabulary:
    """Return the utility's mapping of legacy type and status names, and its municipalities."""
    rows = session.execute(select(LegacyValueMapping).filter_by(utility=utility)).scalars()
    explained = {(row.column, row.written): row.means for row in rows}
    types = case_types.list_newest(session, utility, at)
    return vocabulary(types, explained, zones.list_municipalities(session, utility))


def explain(session: Session, utility: str, column: str, written: str, means: str) -> None:
    """Store the meaning of a legacy name and queue every row that uses it for validation."""
    word = {"utility": utility, "column": column, "written": normalise_word(written)}
    session.execute(
        insert(LegacyValueMapping)
        .values(**word, means=means)
        .on_conflict_do_update(index_elements=list(word), set_={"means": means})
    )
    cell = (StagedCase.cells.op("||")(StagedCase.mended)).op("->>")(column)
    session.execute(
        update(StagedCase)
        .where(StagedCase.utility == utility, func.lower(cell) == func.lower(written))
        .values(state="unread"),
        execution_options={"synchronize_session": False},
    )


def lock(session: Session, utility: str, number: str) -> StagedCase:
    """Lock a staged row for correction. Raises LegacyRowNotFound."""
    row = session.get(StagedCase, (utility, number), with_for_update=True)
    if row is None:
        raise LegacyRowNotFound
    return row


def discard(session: Session, utility: str, upload: str = "") -> None:
    """Delete the rows that have no case: all of them, or those of one upload."""
    gone = delete(StagedCase).where(StagedCase.utility == utility, StagedCase.case_id.is_(None))
    if upload:
        gone = gone.where(StagedCase.upload == upload)
    session.execute(gone, execution_options={"synchronize_session": False})


def list_page(
    session: Session, utility: str, wanted: ListLegacyRows
) -> tuple[Sequence[StagedCase], str | None]:
    """Return a page of staged rows in file order, and the next cursor."""
    query = select(StagedCase).where(StagedCase.utility == utility)
    if wanted.problem:
        one = {"code": wanted.problem, **({"column": wanted.column} if wanted.column else {})}
        query = query.where(
            text("problems @> cast(:one AS jsonb)").bindparams(one=json.dumps([one]))
        )
    if wanted.shown_text:
        query = query.where(StagedCase.shown_text.is_not(None))
    if wanted.q:
        query = query.where(StagedCase.number.startswith(wanted.q, autoescape=True))
    rows, cursor = moving_lists.page(
        session,
        wanted,
        query,
        by=StagedCase.line,
        ids=[StagedCase.number],
        moved=moving_lists.written(StagedCase),
        limit=wanted.limit,
    )
    return [staged for (staged,) in rows], cursor


def count_states(session: Session, utility: str) -> dict[str, int]:
    """Count the staged rows in each state."""
    counted = select(StagedCase.state, func.count()).filter_by(utility=utility)
    rows = session.execute(counted.group_by(StagedCase.state)).all()
    return {row[0]: row[1] for row in rows}


def count_problems(session: Session, utility: str) -> Sequence[Row[Any]]:
    """Count staged rows per problem, listing the problems that block import first."""
    return session.execute(_PROBLEMS, {"utility": utility}).all()


def count_words(session: Session, utility: str) -> Sequence[Row[Any]]:
    """Count staged rows per legacy type or status name that has no mapping."""
    return session.execute(_WORDS, {"utility": utility, "most": MAX_LISTED}).all()


def count_lost(session: Session, utility: str) -> int:
    """Count the rows marked as imported that have no case with their number."""
    return int(session.execute(_LOST, {"utility": utility}).scalar_one())


def begin(session: Session, utility: str, by: PersonRef, at: datetime, *, go: bool) -> None:
    """Start the import of ready rows, or pause it if `go` is false."""
    values = {"running": go, "begun_by": by, "begun_at": at}
    session.execute(
        insert(LegacyImportJob)
        .values(utility=utility, **values)
        .on_conflict_do_update(index_elements=["utility"], set_=values if go else {"running": go})
    )


def find_run(session: Session, utility: str) -> LegacyImportJob | None:
    """Return whether the import is running and who started it, or None if it never was."""
    return session.get(LegacyImportJob, utility, populate_existing=True)


def stop_finished(session: Session) -> None:
    """Mark the import as stopped at every utility that has no rows left to process."""
    left = select(StagedCase.utility).where(StagedCase.state.in_(["unread", "ready"])).distinct()
    session.execute(
        update(LegacyImportJob)
        .where(LegacyImportJob.running, LegacyImportJob.utility.not_in(left))
        .values(running=False)
    )


def list_taken(session: Session, utility: str, numbers: Collection[str]) -> set[str]:
    """Return the numbers among `numbers` that existing cases already use."""
    query = select(Case.number).where(Case.utility == utility, Case.number.in_(numbers))
    return {number for number in session.scalars(query) if number}
