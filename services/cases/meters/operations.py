"""Operations that import and look up meters, and export their swaps."""

from __future__ import annotations

from collections import Counter
from datetime import timedelta

from services.cases.contract.errors import CaseNotFound, FirmNotApproved, TooManyMeterLookups
from services.cases.contract.operations.meters import (
    ExportMeterSwaps,
    GetMeterExport,
    GetMeterOverview,
    ImportMeters,
    ListMeterSwaps,
    LookUpMeter,
)
from services.cases.contract.types.meters import (
    ImportedMeters,
    MeterAtAddress,
    MeterOutcome,
    MeterOverview,
    MeterSwaps,
    RefusedMeter,
)
from services.cases.meters import register, store
from services.cases.meters.model import MeterLookup, MeterSwap
from services.cases.meters.rules import decimal_marks, place_of, read_meter
from services.cases.model import Case
from services.cases.store import identity
from services.chassis.db.reads import record_case_read
from services.chassis.db.work import Work
from services.chassis.messages import InvalidRequest

MAX_LOOKUPS, LOOKUP_WINDOW = 100, timedelta(hours=24)
"""Addresses for each firm; a fitter swaps some ten meters a day."""


def import_meters(request: ImportMeters, work: Work) -> ImportedMeters:
    identity.ensure_used(work, "meters")
    session, utility, rows, refused = work.session, work.actor.utility, [], []
    marks = decimal_marks(request.rows.values())
    for line, cells in request.rows.items():
        try:
            rows.append(read_meter(cells, marks))
        except InvalidRequest as problem:
            refused.append(
                RefusedMeter(line=line, name=cells.get("number", ""), problems=list(problem.errors))
            )
    register.lock(session, utility)
    known, changed = register.find(session, utility, [x.key for x in rows]), {}
    counts = Counter[MeterOutcome]({"refused": len(refused)})
    for row in rows:
        before = known.get(row.key)
        known[row.key] = after = before.updated_by(row) if before else row
        counts["unchanged" if after == before else "changed" if before else "new"] += 1
        if after != before:
            changed[row.key] = after
    if changed and not request.dry_run:
        register.put(session, utility, changed.values())
        work.record("meters_imported", chain=f"utility:{utility}", facts={"count": len(changed)})
    return ImportedMeters(counts=counts, refused=refused)


def look_up_meter(request: LookUpMeter, work: Work) -> MeterAtAddress:
    identity.ensure_used(work, "meters")
    actor, place = work.actor, " ".join(place_of(request.property).values())
    if not actor.firm_approved:
        raise FirmNotApproved
    register.lock(work.session, actor.firm_id)
    recent = store.list_lookups(work, since=work.now - LOOKUP_WINDOW)
    if place not in recent:
        if len(recent) >= MAX_LOOKUPS:
            raise TooManyMeterLookups
        work.session.add(
            MeterLookup(utility=actor.utility, firm_id=actor.firm_id, place=place, at=work.now)
        )
    work.record(
        "meter_looked_up", chain=f"firm:{actor.firm_id}", facts={"place": request.property.line}
    )
    there = register.list_at(work.session, actor.utility, request.property)
    return MeterAtAddress(number=there[0].number if len(there) == 1 else None)


def get_meter_overview(_request: GetMeterOverview, work: Work) -> MeterOverview:
    return store.overview(work.session, work.actor.utility)


def export_meter_swaps(_request: ExportMeterSwaps, work: Work) -> MeterOverview:
    utility = work.actor.utility
    register.lock(work.session, utility)
    if count := store.add_export(work.session, utility, work.now):
        work.record("meter_swaps_exported", chain=f"utility:{utility}", facts={"count": count})
    return store.overview(work.session, utility)


def get_meter_export(request: GetMeterExport, work: Work) -> MeterSwaps:
    return store.list_swaps(work, MeterSwap.export == request.number)


def list_meter_swaps(request: ListMeterSwaps, work: Work) -> MeterSwaps:
    case = work.session.get(Case, request.case_id)
    if case is None or case.utility != work.actor.utility or not case.number:
        raise CaseNotFound
    record_case_read(work, case.id)
    return store.list_swaps(work, MeterSwap.case_id == case.id)
