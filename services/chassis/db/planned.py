"""Server-side prepared statements for the most frequent queries.

PostgreSQL otherwise plans a statement on every execution, which takes longer than running a fast
query. A statement with the `PLANNED` execution options is prepared once per connection. Parameter
types are inferred from context, so function arguments need a cast.
"""

from __future__ import annotations

import re
import zlib
from functools import lru_cache
from typing import Any, NamedTuple

from sqlalchemy import BindParameter, Connection, Engine, Executable, Select, event
from sqlalchemy.sql import visitors

PLANNED = {"planned": True}
_PARAMETER = re.compile(r"%\((\w+)\)s")


class _Planned(NamedTuple):
    name: str
    prepare: str
    execute: str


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


def plan_marked(engine: Engine) -> None:
    """Make the engine run statements marked with `PLANNED` as prepared statements."""
    event.listen(engine, "before_cursor_execute", _plan_once, retval=True)


def _plan_once(
    connection: Connection, cursor: Any, statement: str, values: Any, context: Any, _many: bool
) -> tuple[str, Any]:
    if not context.execution_options.get("planned"):
        return statement, values
    planned, known = _planned(statement), connection.info.setdefault("planned", set())
    if planned.name not in known:
        cursor.execute(planned.prepare)
        known.add(planned.name)
    return planned.execute, values


@lru_cache(maxsize=200)
def _planned(statement: str) -> _Planned:
    places = {name: at for at, name in enumerate(dict.fromkeys(_PARAMETER.findall(statement)), 1)}
    name = f"planned_{zlib.crc32(statement.encode()):08x}"
    numbered = _PARAMETER.sub(lambda found: f"${places[found[1]]}", statement).replace("%%", "%")
    given = ", ".join(f"%({each})s" for each in places)
    return _Planned(name, f"PREPARE {name} AS {numbered}", f"EXECUTE {name} ({given})")
