"""Applies again what firms have lost since the backup, and their changed addresses."""

from __future__ import annotations

from services.chassis.db.restoring import Restoring, copy
from services.identity.contract.events.firms import FirmChanged
from services.identity.firms.firm_record import FirmRecord
from services.identity.model.firms import FirmAtUtility, Qualification


def apply(restoring: Restoring) -> None:
    for newer, known in restoring.compare(FirmAtUtility):
        if known:
            _withdraw(restoring, newer, known)
        state = known and (known.status, known.merged_into, set(known.professions))
        if state != (newer.status, newer.merged_into, set(newer.professions)):
            restoring.report(
                newer.utility, "firm", newer.name, newer.decided_at, inform=newer.email_post
            )
    for later, qualification in restoring.compare(Qualification):
        if qualification and later.state == "refused":
            copy(later, qualification, "state", "reason", "decided_at", "decided_by")


def _withdraw(restoring: Restoring, newer: FirmAtUtility, known: FirmAtUtility) -> None:
    if newer.status in ("suspended", "rejected") and newer.status != known.status:
        copy(newer, known, "status", "reason", "decided_at", "decided_by")
        restoring.report(known.utility, "withdrawal", known.name, newer.decided_at)
    known.professions = [
        x for x in known.professions if x in newer.professions
    ] or newer.professions
    copy(newer, known, "email_post", "email_invoice", "email_contact")
    restoring.work.session.flush()
    FirmRecord.load(restoring.work, known.firm_id, known.utility, lock=True).emit(FirmChanged)
