"""Queries for exemptions, which allow a firm or a case to submit during a freeze window."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import ColumnElement, and_, or_, select
from sqlalchemy.orm import Session

from services.cases.contract.freeze_errors import ExemptionNotFound
from services.cases.model import Case, FreezeExemption, FreezeWindow
from services.chassis.db.work import Work


def is_valid_at(at: datetime) -> ColumnElement[bool]:
    """Return the SQL condition for exemptions that are neither revoked nor expired at `at`."""
    return and_(FreezeExemption.revoked_at.is_(None), FreezeExemption.ends_at > at)


def list_for_case(
    session: Session, case: Case, firm_id: str, at: datetime
) -> list[FreezeExemption]:
    """Return the valid exemptions for the case, for its applicant or for the acting firm.

    A case's exemption follows the case to another firm. Exemptions from a cancelled freeze are
    excluded.
    """
    cancelled = select(FreezeWindow.id).where(
        FreezeWindow.id == FreezeExemption.freeze_id, FreezeWindow.cancelled_at.is_not(None)
    )
    whole_firm = and_(
        FreezeExemption.case_id.is_(None), FreezeExemption.firm_id.in_({case.firm_id, firm_id})
    )
    return list(
        session.scalars(
            select(FreezeExemption)
            .where(
                FreezeExemption.utility == case.utility,
                or_(FreezeExemption.case_id == case.id, whole_firm),
                is_valid_at(at),
                ~cancelled.exists(),
            )
            .order_by(FreezeExemption.granted_at)
        )
    )


def list_for_freezes(session: Session, freeze_ids: Collection[str]) -> list[FreezeExemption]:
    """Return the unrevoked exemptions from the given freeze windows, oldest first."""
    return list(
        session.scalars(
            select(FreezeExemption)
            .where(FreezeExemption.freeze_id.in_(freeze_ids), FreezeExemption.revoked_at.is_(None))
            .order_by(FreezeExemption.granted_at)
        )
    )


def lock(work: Work, exemption_id: str) -> FreezeExemption:
    """Lock and return a currently valid exemption. Raises ExemptionNotFound."""
    exemption = work.session.scalar(
        select(FreezeExemption)
        .where(
            FreezeExemption.id == exemption_id,
            FreezeExemption.utility == work.actor.utility,
            is_valid_at(work.now),
        )
        .with_for_update()
    )
    if exemption is None:
        raise ExemptionNotFound
    return exemption
