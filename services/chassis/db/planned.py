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

from sqlalchemy import Connection, Engine, event

PLANNED = {"planned": True}
_PARAMETER = re.compile(r"%\((\w+)\)s")


class _Planned(NamedTuple):
    name: str
    prepare: str
    execute: str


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
