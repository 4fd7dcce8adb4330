"""Start-up tasks that run before the cases service accepts requests."""

from __future__ import annotations

from sqlalchemy import select

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.corrections import included_types
from services.cases.catalogue.files import read_types
from services.cases.contract.events.reference_data import DecidingAloneChanged
from services.cases.model import UtilityRules
from services.cases.store import case_types
from services.chassis.db.work import Work


def publish_catalogue(work: Work) -> int:
    """Publish new case type versions from the YAML files and return their count.

    Raises CatalogueInvalid if a file is invalid or a published version's content has changed. The
    process then fails to start, and running processes continue with the published versions.
    """
    types = [*included_types().values(), *map(CaseType, read_types(group="ex_officio"))]
    return case_types.publish(work.session, types, work.now)


def publish_deciding_alone(work: Work) -> int:
    """Publish which offices decide alone, also those that chose it before there was an event."""
    found = work.session.scalars(select(UtilityRules).where(UtilityRules.decide_alone != [])).all()
    for each in found:
        work.emit(DecidingAloneChanged(utility=each.utility, is_allowed=True), utility=each.utility)
    return len(found)
