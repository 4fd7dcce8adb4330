"""The utilities whose cases are counted."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.model import CaseNumber, KnownUtility


def list_counted(session: Session) -> Sequence[str]:
    """List the utilities that have received a case, except training utilities."""
    training = select(KnownUtility.utility).where(KnownUtility.training)
    return session.scalars(select(CaseNumber.utility).except_(training)).all()
