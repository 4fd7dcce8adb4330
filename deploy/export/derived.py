"""The files whose values are not stored. The cases service's own rules compute them."""

from collections.abc import Iterable, Iterator
from datetime import date
from itertools import groupby
from operator import itemgetter

from sqlalchemy import StaticPool, create_engine, select, text
from sqlalchemy.orm import Session

from deploy.export.tables import Row
from deploy.postgres.server import Connection, Server, rows
from services.cases.case.guarded import GuardedCase
from services.cases.domain.statuses import ENDED
from services.cases.meters.rules import Fact, derive
from services.cases.model import Case
from services.chassis import clock
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.norway.same_place import Place


def open_cases(server: Server, seen: Connection, utility: str) -> Iterator[Row]:
    """Yield what remains of each case that has not ended, in the snapshot of `seen`."""
    [(snapshot,)] = rows(seen, "SELECT pg_export_snapshot()")
    listed = select(Case).where(
        Case.utility == utility, Case.number.is_not(None), Case.status.not_in(ENDED)
    )
    with server.connected(seen.info.dbname) as connection:
        engine = create_engine(
            "postgresql+psycopg2://", creator=lambda: connection, poolclass=StaticPool
        )
        with Session(engine) as session:
            session.execute(text("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY"))
            session.execute(text("SET TRANSACTION SNAPSHOT :id"), {"id": snapshot})
            work = Work(session, Actor.system("export", utility), clock.now(), trace="")
            for row in session.scalars(
                listed.order_by(Case.number).execution_options(yield_per=200)
            ):
                yield _remaining(GuardedCase(work, row))


def _remaining(case: GuardedCase) -> Row:
    checklist, approval, lapses_at = case.after_approval.checklist(), case.approval, case.lapses_at
    return {
        "case_id": case.row.id,
        "number": case.row.number,
        "approval": approval and approval.model_dump(mode="json"),
        "lapses_at": lapses_at and lapses_at.isoformat(),
        "checklist": [each.model_dump(mode="json") for each in checklist.items],
        "outstanding": [each.item for each in checklist.owed],
        "obligation_terms": [each.model_dump(mode="json") for each in case.duty_terms],
    }


def meters(history: Iterable[Row]) -> Iterator[Row]:
    """Yield each meter as the register shows it."""
    for _, facts in groupby(history, itemgetter("key")):
        meter = derive([_fact(each) for each in facts])
        state = {name: getattr(meter, name) for name in ("reading", "read_on", "removed_on")}
        yield {"key": meter.key, "number": meter.number, **meter.place._asdict(), **state}


def _fact(row: Row) -> Fact:
    days = {k: v and date.fromisoformat(v) for k, v in row.items() if k.endswith("_on")}
    values = row | days | {"place": Place._make(row[name] for name in Place._fields)}
    return Fact._make(values[name] for name in Fact._fields)
