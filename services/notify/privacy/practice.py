"""Delete the data of ended training environments (practice mode)."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.chassis.db.erasing import erase_practice
from services.notify.directory.base import Base
from services.notify.directory.model import FirmStanding
from services.notify.incidents.model.incidents import Incident


def erase(session: Session, utility: str) -> None:
    """Delete a training environment's deliveries, incidents, roster and firms."""
    references = session.scalars(select(Incident.reference).where(Incident.utility == utility))
    firms = session.scalars(select(FirmStanding.firm_id).where(FirmStanding.utility == utility))
    erase_practice(session, Base.metadata, utility, reference=references.all(), firm_id=firms.all())
