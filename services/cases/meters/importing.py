"""Adding rows to the register, with an outcome for each."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from itertools import combinations

from services.cases.contract.types.meters import ImportedMeters, MeterOutcome, RefusedMeter
from services.cases.meters import billing, register
from services.cases.meters.rows import RowReader
from services.cases.meters.rules import Fact, Meter, derive, repeats_reversed, why_ignored
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest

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
        undone = billing.reversed_facts(work) if reader.kind == "imported" else {}
        for key in undone.keys() & by_key.keys():
            for line, fact in by_key[key].items():
                if any(repeats_reversed(fact, each, known.get(key, [])) for each in undone[key]):
                    by_key[key][line] = fact._replace(kind="disputed")
        for key, lines in by_key.items():
            if len(lines) == 1 or not self._refuses_conflict(lines):
                self._add(known.get(key, []), lines)

    @property
    def outcome(self) -> ImportedMeters:
        refused, ignored = (sorted(each, key=lambda x: x.line) for each in self.listed.values())
        return ImportedMeters(counts=self.counts, refused=refused, ignored=ignored)

    def store(self) -> None:
        register.add(self.work.session, self.work.actor.utility, self.facts)
        register.set_flags(self.work.session, self.work.actor.utility, self.changed)

    def _refuses_conflict(self, lines: dict[int, Fact]) -> bool:
        """Refuse all the rows of a meter that the file has in use at two places."""
        ends = [(x.place, x.removed_on) for x in lines.values() if x.removed_on]
        places = {
            x.place
            for x in lines.values()
            if not x.removed_on
            if not any(x.read_on and x.read_on <= day and x.place.may_be(at) for at, day in ends)
        }
        if all(one.may_be(other) for one, other in combinations(places, 2)):
            return False
        named = ", ".join(map(str, sorted(lines)[:MAX_LINES_NAMED]))
        problem = FieldError(field="number", code="meter_twice", facts={"lines": named})
        for line, fact in lines.items():
            self._list("refused", line, fact.number, problem)
        return True

    def _add(self, known: list[Fact], lines: dict[int, Fact]) -> None:
        """Record a meter's rows. One that is ignored now may count after a swap is undone."""
        *earlier, (line, last) = sorted(lines.items(), key=lambda x: _recency(x[1], lines.values()))
        rows = list(dict.fromkeys([*(fact for _, fact in earlier), last]))
        if earlier:
            self.counts["earlier"] += len(earlier)
        if not (known or earlier or last.removed_on or last.is_disputed):  # as most rows are
            self.counts["new"] += 1
            self.facts.append(last)
            return
        stored = {each[:-1] for each in known}  # whenever it was recorded
        if last.kind == "imported" and any(each.is_correction for each in known):
            rows = [each for each in rows if each[:-1] not in stored]  # staff have seen the others
        elif known and not earlier and known[-1][:-1] == last[:-1]:
            rows = []
        after = derive([*known, *rows])
        before = after if not rows else derive(known) if known else None
        before = before and before._replace(is_imported=True)
        if after != before:
            self.changed.append(after)
        self.facts += [x for x in rows if x[:-1] not in stored or (x is last and after != before)]
        if reason := why_ignored(last, after):
            day = after.removed_on or after.read_on
            facts = {
                "day": f"{day:%d.%m.%Y}" if day else "",
                "place": after.place.address or after.place.plot,
            }
            self._list(
                "ignored",
                line,
                last.number,
                FieldError(field=reason[0], code=reason[1], facts=facts),
            )
        else:
            self.counts["unchanged" if after == before else "changed" if before else "new"] += 1

    def _list(self, outcome: MeterOutcome, line: int, name: str, problem: FieldError) -> None:
        self.counts[outcome] += 1
        self.listed[outcome].append(RefusedMeter(line=line, name=name, problems=[problem]))


def _recency(row: Fact, rows: Iterable[Fact]) -> tuple[date, int, float]:
    """Order a file's rows of one meter. Readings without dates rise.

    A removal ends its day, unless the meter is in use at another place that day: then it was moved.
    """
    in_use = (x for x in rows if not x.removed_on and x.day == row.day)
    rank = row.removed_on and (1 if all(x.place.may_be(row.place) for x in in_use) else -1)
    return row.day or date.max, rank or 0, row.reading or 0
