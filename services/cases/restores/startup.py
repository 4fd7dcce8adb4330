"""The task that applies a restore before the service accepts calls."""

from __future__ import annotations

from sqlalchemy import select

from services.cases.model import KnownUtility
from services.cases.restores import billing, losses, numbers, protections
from services.chassis.db import restoring
from services.chassis.db.work import Work


def apply_restores(work: Work) -> int:
    return restoring.apply(
        work,
        lambda: work.session.scalars(select(KnownUtility.utility).filter_by(training=False)).all(),
        numbers.skip_case_numbers,
        numbers.skip_order_numbers,
        numbers.skip_meter_files,
        numbers.restart_feeds,
        losses.report,
        protections.apply,
        protections.hide_imported_texts,
        protections.dispose,
        billing.retain_invoice_lines,
        billing.retain_meter_lines,
        lambda restored: restored.add_tasks("administrator"),
    )
