"""`make bench`: measure, print, and store the results in `results/bench.json` in the data folder.

`BENCH=rpc,start` selects benchmarks by name. A missed aim is reported, but the exit status stays 0
because a shared machine may be busy.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Sequence

from deploy.local.description import Description
from tests.bench import (
    alerts,
    bulk_mail,
    cost,
    files,
    firm_start,
    growing,
    legacy_import,
    logins,
    overload,
    pages,
    properties,
    renames,
    rpc,
    start,
    statements,
    surveys,
    users,
)
from tests.bench.report import Result, store
from tests.support.runs import selected

ON_A_SYSTEM: dict[str, Callable[[Description], list[Result]]] = {
    "rpc": rpc.measure,
    "files": files.measure,
    "bulk-mail": bulk_mail.measure,
    "alerts": alerts.measure,
    "start": start.measure,
    "logins": logins.measure,
    "pages": pages.measure,
    "renames": renames.measure,
    "import": legacy_import.measure,
}
NAMES = (
    "surveys",
    "cost",
    "statements",
    *ON_A_SYSTEM,
    *growing.MEASURED,
    "property",
    "users",
    "overload",
)


def chosen() -> list[str]:
    """Return the benchmarks that `BENCH` selects."""
    return selected("BENCH", NAMES)


def _measure(wanted: Sequence[str]) -> Iterator[tuple[str, list[Result]]]:
    if "surveys" in wanted:
        yield "surveys", surveys.measure()
    if "cost" in wanted:
        yield "cost", [*cost.measure(), *firm_start.measure()]
    if "statements" in wanted:
        yield "statements", statements.measure()
    for name, measure in ON_A_SYSTEM.items():
        if name in wanted:
            yield name, measure(Description.read())
    if grown := set(wanted) & set(growing.MEASURED):  # last, because it fills the databases
        yield from growing.measure(Description.read(), grown).items()
    if "property" in wanted:  # reuses those cases
        yield "property", properties.measure(Description.read())
    if "users" in wanted:  # reuses them too
        yield "users", users.measure(Description.read())
    if "overload" in wanted:
        yield "overload", overload.measure(Description.read())


def main() -> None:
    """Run the selected benchmarks, storing each result as soon as it is known."""
    for name, results in _measure(chosen()):
        sys.stdout.writelines(f"{name} {result.line()}\n" for result in results)
        file = store(name, results)
    sys.stdout.write(f"Results: {file}\n")


if __name__ == "__main__":
    main()
