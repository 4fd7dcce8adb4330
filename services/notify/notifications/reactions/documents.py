"""Handle document events: published, rejected and withdrawn files, incident photos, public
files.
"""

from __future__ import annotations

from functools import partial

from services.cases.contract.readers import FIRM_CORRESPONDENTS
from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_date
from services.chassis.logging import logger
from services.documents.contract.events import (
    AccessRequestDue,
    DocumentPublished,
    DocumentRejected,
    DocumentWithdrawn,
    PhotoAccepted,
    PhotoRefused,
    PublicFileInspected,
)
from services.documents.contract.folders import is_case
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import IncidentPhoto
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language, word
from services.notify.delivery.recipients import RecipientUnknown
from services.notify.directory import store as contacts
from services.notify.directory.model import CaseParty
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incidents
from services.notify.public_files.model import InspectedFile

log = logger(__name__)


def on_document_published(event: DocumentPublished, work: Work) -> None:
    """Notify the firm of a new document. The title is omitted, as it may be restricted later.

    Raises RecipientUnknown, so that the event is retried, until the case is known.
    """
    party = _party(work, event.case_id)
    queue_message(
        work,
        "document_published",
        capacities.contact_and_firm(party.contact_id, party.firm_id, party.case_id),
        lambda language: {
            **_about_case(party, links.contractor(f"/saker/{event.case_id}"), language),
            "customer": party.customer,
            "own_reference": party.own_reference,
        },
        about=event.document_id,
        case_id=event.case_id,
    )


def on_access_request_due(event: AccessRequestDue, work: Work) -> None:
    """Remind the archivists or, without any, the caseworkers."""
    queue_message(
        work,
        "access_request_due",
        [capacities.role("archivist", otherwise=capacities.role("caseworker"))],
        lambda language: {
            "number": event.reference,
            "day": show_date(event.due_on, language),
            "link": links.operator(f"/innsyn/{event.request_id}"),
        },
        about=f"{event.request_id}:{event.due_on}",
    )


def on_document_rejected(event: DocumentRejected, work: Work) -> None:
    """Notify the uploader of why a case file failed inspection.

    Raises RecipientUnknown until the case is known. No message is sent for a firm's qualification
    documents or the utility's own files, whose status the portal shows.
    """
    if not is_case(event.case_id) or event.direction != "incoming":
        return
    party = _party(work, event.case_id)
    firm_id = event.firm_id or party.firm_id
    uploader = capacities.for_firm(event.uploader_id, firm_id, party.case_id, FIRM_CORRESPONDENTS)
    queue_message(
        work,
        "document_rejected",
        [uploader] if party.firm_id else [],
        lambda language: {
            "filename": event.filename,
            "case": _name_case(party, language),
            "reason": word(f"rejection.{event.reason}", language),
            "link": links.contractor(f"/saker/{event.case_id}"),
        },
        about=event.document_id,
        case_id=event.case_id,
    )


def on_document_withdrawn(event: DocumentWithdrawn, work: Work) -> None:
    """Warn the caseworker of a virus in a file, and the firm too if the file was sent to it.

    Raises RecipientUnknown.
    """
    if not is_case(event.case_id):
        return
    party, page = _party(work, event.case_id), f"/saker/{event.case_id}"
    targets = {"staff": ([capacities.on_case(None, event.case_id)], links.operator(page))}
    if event.sent_to_firm:
        firm = capacities.contact_and_firm(party.contact_id, party.firm_id, party.case_id)
        targets["firm"] = (firm, links.contractor(page))
    for side, (recipients, link) in targets.items():
        queue_message(
            work,
            "document_withdrawn",
            recipients,
            partial(_about_case, party, link),
            about=f"{event.document_id}:{side}",
            case_id=event.case_id,
        )


def _about_case(party: CaseParty, link: str, language: Language) -> dict[str, str]:
    return {
        "number": party.number or NO_NUMBER,
        "type": in_language(party.type_title, language),
        "place": party.place or NO_NUMBER,
        "link": link,
    }


def on_photo_accepted(event: PhotoAccepted, work: Work) -> None:
    """Add an accepted photo to the incident's log, attributed to its photographer."""
    if incident := _photographed(event, work):
        photo = IncidentPhoto(document_id=event.document_id, **event.taken.model_dump())
        incident.note("photo", by=_photographer(event, incident), photo=photo)


def on_photo_refused(event: PhotoRefused, work: Work) -> None:
    """Log why a photo was rejected. Reporters see their own rejections on their status page."""
    if incident := _photographed(event, work):
        photo, reason = IncidentPhoto(document_id=event.document_id), f"rejection.{event.reason}"
        by = _photographer(event, incident)
        incident.note("photo_refused", word(reason, "nb"), by=by, photo=photo)


def _photographed(event: PhotoAccepted | PhotoRefused, work: Work) -> LockedIncident | None:
    """Lock the photo's incident; log a warning and return None if the utility has no such
    incident.
    """
    incident = incidents.lock(work.session, event.reference)
    if incident is None or incident.utility != work.actor.utility:
        log.warning("photo_of_no_incident", reference=event.reference)
        return None
    return LockedIncident(work, incident)


def _photographer(event: PhotoAccepted | PhotoRefused, incident: LockedIncident) -> str:
    return event.by or EmergencyReport.model_validate(incident.row.report).reporter.name


def on_public_file_inspected(event: PublicFileInspected, work: Work) -> None:
    """Store a public file's inspection result, which decides whether its page shows it."""
    facts = {"revision": work.cause.sequence if work.cause else 0, **event.model_dump()}
    contacts.upsert(work.session, InspectedFile, facts)


def _party(work: Work, case_id: str) -> CaseParty:
    party = contacts.case_party(work.session, case_id)
    if party is None:
        raise RecipientUnknown
    return party


def _name_case(party: CaseParty, language: Language) -> str:
    if party.number is None:
        return word("case.draft", language, type=in_language(party.type_title, language))
    return word("case.numbered", language, number=party.number)
