"""Reconciles a restored database with the rows that were saved from the one that it replaced.

The restore command knows no rules, and the backup may have an earlier schema. So it only leaves
rows in `restore_row`, and each service applies them here before it accepts calls.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from sqlalchemy import delete, func, inspect, select, text
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import DeclarativeBase

from services.chassis.clock import OSLO
from services.chassis.db.tables import Audit, Restore, RestoreFinding, RestoreRow, RestoreTask
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.logging import logger
from services.chassis.messages import is_practice
from services.chassis.messages.restores import FindingKind, Reviewer

log = logger(__name__)
_LONGEST_PERIOD = 366
"""Days. Most series start again each year."""
_SAVED = """
SELECT saved.* FROM restore_row AS r, jsonb_populate_record(NULL::"{table}", r.data) AS saved
WHERE r.restore_id = :restore AND r.source = :source ORDER BY r.position
"""
_CONTINUE_AUDIT_LOG = f"""
WITH added AS (
    INSERT INTO audit {_SAVED.format(table="audit")} ON CONFLICT DO NOTHING
    RETURNING chain, position, hash)
INSERT INTO audit_head SELECT DISTINCT ON (chain) * FROM added ORDER BY chain, position DESC
ON CONFLICT (chain) DO UPDATE SET position = excluded.position, hash = excluded.hash
WHERE audit_head.position < excluded.position
"""  # noqa: S608 - built from constants
_NO_TIME_LIMITS = "SET LOCAL statement_timeout = 0; SET LOCAL lock_timeout = 0"


@dataclass(frozen=True)
class Restoring:
    """One restore, while a service applies it."""

    work: Work
    restore: Restore
    utilities: Sequence[str]
    """Those in the backup, without practice utilities."""

    def newer[Row: DeclarativeBase](self, model: type[Row], source: str = "") -> list[Row]:
        """Return the saved rows of a table, as objects that are not in the session."""
        mapper = inspect(model)
        names = {x.name: mapper.get_property_by_column(x).key for x in model.__table__.c}
        saved = text(_SAVED.format(table=model.__tablename__))
        saved_rows = self.work.session.execute(
            saved.columns(**{x.name: x.type for x in model.__table__.c}),
            {"restore": self.restore.id, "source": source or model.__tablename__},
        )
        return [model(**{names[x]: row[x] for x in names}) for row in saved_rows.mappings()]

    def compare[Row: DeclarativeBase](self, model: type[Row]) -> Iterator[tuple[Row, Row | None]]:
        """Yield each saved row of a table with the restored one, or with None if it is lost."""
        for newer in self.newer(model):
            key = inspect(model).primary_key_from_instance(newer)
            yield newer, self.work.session.get(model, key)

    def audited(self, tag: str) -> list[Audit]:
        """Return the audit entries with this tag since the backup.

        A row that is absent from the replaced database counts as deleted only with such an entry,
        since that database may have been damaged.
        """
        return [entry for entry in self.newer(Audit) if entry.tag == tag]

    def at(self, utility: str) -> Work:
        """Return the same transaction, with the system at a utility as its actor."""
        return replace(self.work, actor=self.work.actor.model_copy(update={"utility": utility}))

    @property
    def years(self) -> range:
        """The years in which numbers were issued that the backup lacks."""
        first, last = (x.astimezone(OSLO).year for x in (self.restore.backup_at, self.restore.at))
        return range(first, last + 1)

    def margin(self, per_day: int) -> int:
        """Return how many numbers to skip because they may have been issued unknown to us.

        It grows with time, so a later restore of the same backup also skips this one's numbers.
        """
        days = (self.restore.at - self.restore.backup_at) / timedelta(days=1)
        return (
            0 if self.restore.is_complete else math.ceil(per_day * min(days + 1, _LONGEST_PERIOD))
        )

    def set_floor(self, series: str, last: int) -> None:
        """Store the highest number that a series without a counter may have reached."""
        self.restore.floors = self.restore.floors | {series: last}

    def report(
        self,
        utility: str,
        kind: FindingKind,
        subject: str,
        at: datetime | None = None,
        *,
        subject_id: str = "",
        detail: str = "",
        inform: str = "",
    ) -> None:
        """Add a line to a utility's report."""
        if utility in self.utilities:
            facts = {"subject_id": subject_id, "detail": detail, "inform": inform}
            about = {"kind": kind, "subject": subject, "at": at or self.restore.at}
            keys = {"id": new_id(), "restore_id": self.restore.id, "utility": utility}
            self.work.session.add(RestoreFinding(**keys, **about, **facts))

    def add_tasks(self, *roles: Reviewer) -> None:
        """Ask each utility for a review. It ends what this service pauses."""
        for utility in self.utilities:
            for role in roles:
                task = {"restore_id": self.restore.id, "utility": utility, "role": role}
                self.work.session.execute(insert(RestoreTask).values(task).on_conflict_do_nothing())


def apply(
    work: Work, utilities: Callable[[], Sequence[str]], *steps: Callable[[Restoring], None]
) -> int:
    """Run the steps for each restore that is waiting, and return the number of restores.

    The last restore comes first, since the one before it saved newer rows.
    """
    session = work.session
    waiting = select(RestoreRow.restore_id).filter_by(source="note")
    if session.scalar(waiting.limit(1)) is None:
        return 0
    session.execute(text(_NO_TIME_LIMITS))
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended("restore", 0))))
    real = [each for each in utilities() if not is_practice(each)]
    restore_ids = session.scalars(waiting.order_by(RestoreRow.restore_id.desc())).all()
    for restore_id in restore_ids:
        [restore] = Restoring(work, Restore(id=restore_id), real).newer(Restore, "note")
        restoring = Restoring(work, session.merge(restore), real)
        saved = delete(RestoreRow).filter_by(restore_id=restore_id)
        try:
            with work.savepoint():
                _run(restoring, steps)
        except Exception:  # such as a later release's rows: the portal must start, and fail safe
            log.exception("replaced_database_not_understood", restore_id=restore_id)
            session.execute(saved)
            restoring.restore.is_complete = False
            _run(restoring, steps)
        session.execute(saved)
    return len(restore_ids)


def _run(restoring: Restoring, steps: Sequence[Callable[[Restoring], None]]) -> None:
    session = restoring.work.session
    session.execute(text(_CONTINUE_AUDIT_LOG), {"restore": restoring.restore.id, "source": "audit"})
    for model in (Restore, RestoreTask, RestoreFinding):  # of earlier restores since the backup
        for row in restoring.newer(model):
            session.merge(row)
    for step in steps:
        step(restoring)
        session.flush()


def copy(newer: DeclarativeBase, stored: DeclarativeBase, *fields: str) -> None:
    """Give a restored row the newer values of these fields."""
    for field in fields:
        setattr(stored, field, getattr(newer, field))
