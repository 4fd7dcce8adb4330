"""Creation of imported firms, which skip self-registration."""

from __future__ import annotations

from typing import Any, Literal

from services.chassis.db.work import Work
from services.identity.contract.events.firms import FirmApproved, FirmChanged, FirmRegistered
from services.identity.firms.firm_record import FirmRecord
from services.identity.model.firms import FirmAtUtility
from services.identity.store import firms


def upsert_imported_firm(
    work: Work, utility: str, orgnr: str, profile: dict[str, Any], *, approve: bool
) -> tuple[FirmRecord, Literal["new", "changed", "unchanged"]]:
    """Create an imported firm or update its profile; return the firm and the outcome.

    Never downgrades the firm's status. Publishes no event if nothing changes.
    """
    firm = firms.lock_by_orgnr(work.session, orgnr)
    known = firms.find(work.session, firm.firm_id, utility)
    is_new = known is None
    if known is None:
        known = FirmAtUtility(firm_id=firm.firm_id, utility=utility, status="waiting")
        known.language, known.language_chosen, known.reason = "nb", False, ""
        known.asked_at = known.confirmed_at = work.now
    is_changed = any(getattr(known, name) != value for name, value in profile.items())
    for name, value in profile.items():
        setattr(known, name, value)
    is_newly_approved = known.status == "waiting" and approve
    if is_newly_approved:
        known.status, known.decided_at, known.decided_by = "approved", work.now, work.actor.key
    work.session.add(known)
    work.session.flush()
    record = FirmRecord(work, firm, known)
    if is_newly_approved:
        record.emit(FirmApproved)
    elif is_new:
        record.emit(FirmRegistered)
    elif is_changed:
        record.emit(FirmChanged)
    return (
        record,
        "new" if is_new else "changed" if is_newly_approved or is_changed else "unchanged",
    )
