"""Server-side prepared statements for the most frequent queries.

PostgreSQL otherwise plans a statement on every execution, which takes longer than running a fast
query. SQL text given to `run_planned`, and a SQLAlchemy statement with the `PLANNED` execution
options, is prepared once per connection. So is the session's flush of a single row, if its table
has `PLANNED` as its `info`. Parameter types are inferred from context, so function arguments need a
cast.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, NamedTuple, cast

from sqlalchemy import BindParameter, Connection, Engine, Executable, Select, event
from sqlalchemy.dialects.postgresql.psycopg2 import PGDialect_psycopg2
from sqlalchemy.orm import Session
from sqlalchemy.sql import visitors

PLANNED = {"planned": True}
MAX_PREPARED = 150
"""Flushes prepare nothing new on a connection with this many statements. Each set of changed
columns is a separate statement, which uses memory in the server.
"""
_DIALECT = PGDialect_psycopg2()  # type: ignore[no-untyped-call]  # not annotated upstream
_PARAMETER = re.compile(r"%\((\w+)\)s")


class _Planned(NamedTuple):
    name: str
    prepare: str
    execute: str


def run_planned(
    on: Session | Connection, sql: str, values: Mapping[str, Any]
) -> list[tuple[Any, ...]]:
    """Run SQL with `%(name)s` parameters as a prepared statement, and return its rows.

    Statements separated by a semicolon and a line break share one round trip, and the rows are
    those of the last. The session is not flushed.
    """
    connection = on.connection() if isinstance(on, Session) else on
    result = connection.exec_driver_sql(sql, values, PLANNED)
    return [tuple(row) for row in result] if result.returns_rows else []


def planned_with_constants(statement: Select[*tuple[Any, ...]]) -> Executable:
    """Mark a statement as `PLANNED`, with its constants written into the SQL.

    A prepared plan can use a partial index only if it knows the values in the index's condition.
    Parameters that are declared without a value remain parameters.
    """

    def inline(parameter: BindParameter[Any]) -> None:
        if not parameter.required:
            parameter.literal_execute = True

    copy = visitors.cloned_traverse(statement, {}, {"bindparam": inline})
    return copy.execution_options(**PLANNED)


def sql_of(statement: Select[*tuple[Any, ...]]) -> str:
    """Compile a statement for `run_planned`, with its constants as in `planned_with_constants`."""
    compiled: Any = cast("Select[Any]", planned_with_constants(statement)).compile(dialect=_DIALECT)
    unset = {name: None for name, parameter in compiled.binds.items() if parameter.required}
    return str(compiled.construct_expanded_state(unset).statement)


def plan_marked(engine: Engine) -> None:
    """Make the engine run statements marked with `PLANNED` as prepared statements."""
    # A dialect event: any connection event would add its dispatch to every checkout and statement.
    event.listen(engine, "do_execute", _execute)


def _execute(cursor: Any, statement: str, values: Any, context: Any) -> bool:
    connection = context.root_connection
    if not is_planned(connection, statement, context):
        return False
    executes = [_prepared(connection, cursor, each) for each in statement.split(";\n")]
    cursor.execute(";".join(executes), values)
    return True


def is_planned(connection: Connection, statement: str, context: Any) -> bool:
    """Return whether a statement that SQLAlchemy is about to execute runs as a prepared one."""
    options = context.execution_options
    if options.get("planned"):
        return True
    # Of all writes, only a flush passes its mapper's own cache of compiled statements.
    writes_one = (context.isinsert or context.isupdate) and not context.executemany
    is_flush = writes_one and "compiled_cache" in options
    if not (is_flush and context.compiled.statement.table.info.get("planned")):
        return False
    known = connection.info.get("planned", ())
    return len(known) < MAX_PREPARED or _planned(statement).name in known


def _prepared(connection: Connection, cursor: Any, statement: str) -> str:
    """Prepare the statement if it is new to this connection, and return its EXECUTE command."""
    planned, known = _planned(statement), connection.info.setdefault("planned", set())
    if planned.name not in known:
        cursor.execute(planned.prepare)
        known.add(planned.name)
    return planned.execute


@lru_cache(maxsize=1000)
def _planned(statement: str) -> _Planned:
    places = {name: at for at, name in enumerate(dict.fromkeys(_PARAMETER.findall(statement)), 1)}
    name = f"planned_{hashlib.blake2b(statement.encode(), digest_size=8).hexdigest()}"
    numbered = _PARAMETER.sub(lambda found: f"${places[found[1]]}", statement).replace("%%", "%")
    given = ", ".join(f"%({each})s" for each in places)
    execute = f"EXECUTE {name} ({given})" if given else f"EXECUTE {name}"
    return _Planned(name, f"PREPARE {name} AS {numbered}", execute)
