"""Events about a firm, which carry its present details at one utility."""

from __future__ import annotations

from typing import Any

from services.chassis.db.work import Work
from services.identity.contract.events.aggregates import FirmEvent
from services.identity.contract.types.firms import FirmEmails
from services.identity.model.firms import Firm, FirmAtUtility


def emails_of(known: FirmAtUtility) -> FirmEmails:
    return FirmEmails(
        post=known.email_post, invoice=known.email_invoice, contact=known.email_contact
    )


def emit(
    work: Work, firm: Firm, known: FirmAtUtility, event: type[FirmEvent], **facts: Any
) -> None:
    """Increment the firm's revision and publish `event`. The caller holds the firm's lock."""
    firm.revision += 1
    fields = {
        "firm_id": firm.firm_id,
        "orgnr": firm.orgnr,
        "name": known.name,
        "revision": firm.revision,
        "status": known.status,
        "municipality": known.municipality,
        "professions": known.professions,
        "emails": emails_of(known),
        "language": known.language,
        "reason": known.reason,
        **facts,
    }
    work.emit(event(**fields), utility=known.utility)
