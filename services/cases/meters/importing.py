"""Adding rows to the register, with an outcome for each."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from itertools import combinations

from services.cases.contract.types.meters import ImportedMeters, MeterOutcome, RefusedMeter
from services.cases.meters import omissions, register
from services.cases.meters.rows import RowReader
from services.cases.meters.rules import Fact, Meter, derive
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway.same_place import Place

MAX_LINES_NAMED = 5


class Import:
    """One batch of rows. It locks the register, which it changes only in `store`."""

    def __init__(
        self, work: Work, reader: RowReader, rows: Mapping[int, Mapping[str, str]]
    ) -> None:
        self.work, self.counts = work, Counter[MeterOutcome]()
        self.listed: dict[MeterOutcome, list[RefusedMeter]] = {"refused": [], "ignored": []}
        self.facts, self.changed = list[Fact](), list[Meter]()
        by_key = defaultdict[str, dict[int, Fact]](dict)
        for line, cells in rows.items():
            try:
                fact = reader.read(cells)
                by_key[fact.key][line] = fact
            except InvalidRequest as problem:
                self._list("refused", line, cells.get("number", ""), problem.errors[0])
        register.lock(work.session, work.actor.utility)
        known = register.facts_of(work.session, work.actor.utility, by_key)
        self.rows = [fact for lines in by_key.values() for fact in lines.values()]
        self.as_of, self.removals = reader.as_of or reader.today, 0
        self.flagged = set(work.session.scalars(register.in_conflict(work.actor.utility)))
        for key, lines in by_key.items():
            for line, fact in lines.items():
                if "removed_on" not in rows[line] or fact.removed_on == self.as_of:
                    lines[line] = _with_known_removal(fact, known.get(key, []))
            if len(lines) == 1 or not self._refuses_conflict(lines):
                self._add(known.get(key, []), lines)

    @property
    def outcome(self) -> ImportedMeters:
        refused, ignored = (sorted(each, key=lambda x: x.line) for each in self.listed.values())
        return ImportedMeters(
            counts=self.counts, refused=refused, ignored=ignored, removals=self.removals
        )

    def store(self, upload: str) -> None:
        register.add(self.work.session, self.work.actor.utility, self.facts)
        register.set_flags(self.work.session, self.work.actor.utility, self.changed)
        omissions.flag(self.work.session, self.work.actor.utility, self.rows, self.as_of, upload)

    def _refuses_conflict(self, lines: dict[int, Fact]) -> bool:
        """Refuse the rows of a meter that is in use at two places, unless they are one property."""
        ends = [(x.place, x.removed_on) for x in lines.values() if x.removed_on]
        places = {
            x.place
            for x in lines.values()
            if not x.removed_on
            if not any(x.read_on and x.read_on <= day and x.place.may_be(at) for at, day in ends)
        }
        if all(one.may_be(other) for one, other in combinations(places, 2)):
            return False
        if shared := _shared_place(places):
            lines.update(
                {n: x._replace(place=shared) for n, x in lines.items() if x.place in places}
            )
            return False
        named = ", ".join(map(str, sorted(lines)[:MAX_LINES_NAMED]))
        problem = FieldError(field="number", code="meter_twice", facts={"lines": named})
        for line, fact in lines.items():
            self._list("refused", line, fact.number, problem)
        return True

    def _add(self, known: list[Fact], lines: dict[int, Fact]) -> None:
        """Record a meter's rows. A repeated row is stored again only if that changes the meter."""
        *earlier, (line, last) = sorted(lines.items(), key=lambda x: _recency(x[1], lines.values()))
        stored = [each[:-1] for each in known if each.kind == "imported"]  # without their dates
        rows = list(dict.fromkeys(x for _, x in earlier if x[:-1] not in stored and x != last))
        is_repeat = not rows and stored[-1:] == [last[:-1]]
        before = derive(known) if known else None
        # Staff who corrected the meter have seen this row.
        after = before if is_repeat and known[-1].kind == "corrected" else None
        after = after or derive([*known, *rows, last])
        if after != before or not is_repeat:
            self.facts += [*rows, last]
        if after.key in self.flagged or (after != before and (before or after.removed_on)):
            self.changed.append(after)
        self.removals += bool(after.removed_on) and not (before and before.removed_on)
        self.counts.update("earlier" for _ in earlier)
        if problem := _why_ignored(last, after):
            self._list("ignored", line, last.number, problem)
        else:
            is_same = before and after == before._replace(is_imported=True)
            self.counts["unchanged" if is_same else "changed" if before else "new"] += 1

    def _list(self, outcome: MeterOutcome, line: int, name: str, problem: FieldError) -> None:
        self.counts[outcome] += 1
        self.listed[outcome].append(RefusedMeter(line=line, name=name, problems=[problem]))


def _shared_place(places: Collection[Place]) -> Place | None:
    """Return the house or the plot that has all the places, for a meter that they share."""
    first = min(places)._replace(snr=0)
    wider = (first._replace(address=x) for x in (first.address.partition(",")[0], ""))
    return next((each for each in wider if all(map(each.may_be, places))), None)


def _with_known_removal(row: Fact, known: list[Fact]) -> Fact:
    """Give a row that does not date a removal the one that billing sent before."""
    last = next((each for each in reversed(known) if each.kind == "imported"), None)
    if not (last and last.removed_on and last.place.may_be(row.place)):
        return row
    is_read_since = row.reading and row.read_on and row.read_on > last.removed_on
    return row if is_read_since and not row.removed_on else row._replace(removed_on=last.removed_on)


def _why_ignored(row: Fact, meter: Meter) -> FieldError | None:
    """Return why the meter is not shown as its row says."""
    if bool(row.removed_on) != bool(meter.removed_on):
        field, code = "removed_on", "meter_was_removed" if meter.removed_on else "meter_used_later"
    elif not meter.place.may_be(row.place):
        field, code = "address", "meter_moved_later"
    elif row.reading not in (None, meter.reading):
        field, code = "reading", "meter_read_later" if row.reading else "meter_reading_zero"
    else:
        return None
    day = f"{meter.removed_on:%d.%m.%Y}" if meter.removed_on else ""
    facts = {"day": day, "place": meter.place.address or meter.place.plot}
    return FieldError(field=field, code=code, facts=facts)


def _recency(row: Fact, rows: Iterable[Fact]) -> tuple[date, int, float]:
    """Order a file's rows of one meter. Readings without dates rise.

    A removal ends its day, unless the meter is in use at another place that day: then it was moved.
    """
    day = row.removed_on or row.read_on
    in_use = (x for x in rows if not x.removed_on and x.read_on == day)
    rank = row.removed_on and (1 if all(x.place.may_be(row.place) for x in in_use) else -1)
    return day or date.max, rank or 0, row.reading or 0
