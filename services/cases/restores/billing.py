"""Retains the lines that the billing system may have, and cancels those that no longer apply."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import exists, select

from services.cases.contract.types.meters import MeterSwapView
from services.cases.fees import charges
from services.cases.fees.model import FeeLine
from services.cases.meters import billing
from services.cases.meters.model import MeterSwap, MeterSwapExport
from services.cases.model import Case, WorkOrder
from services.chassis.db.restoring import Restoring

_LOST = "Tapt da en sikkerhetskopi ble gjenopprettet"


def retain_invoice_lines(restoring: Restoring) -> None:
    """A retained charge prevents a second one. A lost case or order is credited instead."""
    session = restoring.work.session
    lost = [line for line, stored in restoring.compare(FeeLine) if stored is None]
    orphans = [line for line in lost if not _has_subject(restoring, line)]
    for line in orphans:
        line.cause = f"lost:{line.id}"  # a draft that is submitted again has the same id
    session.add_all(lost)
    session.flush()
    for line in orphans:
        if not line.credits and charges.credit(restoring.work, line, _LOST, cause="undone"):
            number = line.order_number or line.case_number
            restoring.report(line.utility, "credit", number, line.at, inform=line.firm_name)


def _has_subject(restoring: Restoring, line: FeeLine) -> bool:
    order = exists().where(WorkOrder.case_id == line.case_id, WorkOrder.number == line.order_number)
    case = exists().where(Case.id == line.case_id, Case.number == line.case_number)
    return bool(restoring.work.session.scalar(select(order if line.order_number else case)))


def retain_meter_lines(restoring: Restoring) -> None:
    """Retain the lines and files, and add the lines that bring billing back to the backup."""
    work, before = restoring.work, dict[tuple[str, str], list[MeterSwapView]]()
    for newer, stored in sorted(restoring.compare(MeterSwap), key=lambda x: x[0].sequence or 0):
        if stored:
            stored.export = newer.export
            continue
        if (key := (newer.utility, newer.case_id)) not in before:
            before[key] = _in_force(billing.list_lines(work.session, newer.case_id))
        newer.sequence = None
        work.session.add(newer)
        work.session.flush()
    for (utility, case_id), wanted in before.items():
        billed = _in_force(billing.list_lines(work.session, case_id))
        for line in (each for each in billed if each not in wanted):
            billing.add_line(work.session, utility, case_id, billing.reversal_of(line))
            restoring.report(utility, "reversal", line.case_number)
        for line in (each for each in wanted if each not in billed):
            billing.add_line(work.session, utility, case_id, line)
    files = {(each.utility, each.export) for each in restoring.newer(MeterSwap)}
    for file, known in restoring.compare(MeterSwapExport):
        if known is None and (file.utility, file.number) in files:
            work.session.add(file)


def _in_force(lines: Sequence[MeterSwapView]) -> list[MeterSwapView]:
    undone = {line.reverses for line in lines}
    return [line for line in lines if not line.reverses and line.swap_id not in undone]
