"""Documents: what a firm got and which files were not taken; photos for the duty centre, and files
of what the utility publishes.
"""

from __future__ import annotations

from functools import partial

from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.chassis.logging import logger
from services.documents.contract.events import (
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
from services.notify.delivery import links
from services.notify.delivery.enqueue import (
    NotHeardOfYet,
    active_person,
    contact_and_firm,
    contact_or_firm,
    tell,
)
from services.notify.delivery.messages.catalogue import NO_NUMBER, in_language, word
from services.notify.directory import store as contacts
from services.notify.directory.model import CaseParty
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incidents
from services.notify.public_files.model import InspectedFile

log = logger(__name__)


def on_document_published(event: DocumentPublished, work: Work) -> None:
    """That there is one, never what it is called: it may be shielded before the message is read.

    Raises NotHeardOfYet, and is tried again, until the case is known.
    """
    party = _party(work, event.case_id)
    tell(
        work,
        "document_published",
        contact_and_firm(work, party.contact_id, party.firm_id),
        partial(_about_case, party, links.contractor(f"/saker/{event.case_id}")),
        about=event.document_id,
        case_id=event.case_id,
    )


def on_document_rejected(event: DocumentRejected, work: Work) -> None:
    """Why a file did not pass inspection, to whoever chose it: it may never be sent.

    Raises NotHeardOfYet until the case is known.
    A firm sees its own papers beside what they prove, and is not written to; nor is it of files
    the utility sent, which whoever sent them sees on the case.
    """
    if not is_case(event.case_id) or event.direction != "incoming":
        return
    party = _party(work, event.case_id)
    tell(
        work,
        "document_rejected",
        contact_or_firm(work, event.uploader_id or party.contact_id, party.firm_id),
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
    """A virus in a file that may be on the computers of those who read it: whoever handles the case
    is told, and the firm when the utility sent it there. Raises NotHeardOfYet.
    """
    if not is_case(event.case_id):
        return
    party, page = _party(work, event.case_id), f"/saker/{event.case_id}"
    told = {"staff": (active_person(work, party.caseworker_id), links.operator(page))}
    if event.sent_to_firm:
        firm = contact_and_firm(work, party.contact_id, party.firm_id)
        told["firm"] = (firm, links.contractor(page))
    for side, (recipients, link) in told.items():
        tell(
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
    """Into the incident's log, in the name of whoever took it."""
    if incident := _photographed(event, work):
        photo = IncidentPhoto(document_id=event.document_id, **event.taken.model_dump())
        incident.note("photo", by=_photographer(event, incident), photo=photo)


def on_photo_refused(event: PhotoRefused, work: Work) -> None:
    """The log says why, and whoever reported the incident hears of their own on their page."""
    if incident := _photographed(event, work):
        photo, reason = IncidentPhoto(document_id=event.document_id), f"rejection.{event.reason}"
        by = _photographer(event, incident)
        incident.note("photo_refused", word(reason, "nb"), by=by, photo=photo)


def _photographed(event: PhotoAccepted | PhotoRefused, work: Work) -> LockedIncident | None:
    """The gateway takes photos of incidents that are known here: any other is nobody's."""
    incident = incidents.lock(work.session, event.reference)
    if incident is None or incident.utility != work.actor.utility:
        log.warning("photo_of_no_incident", reference=event.reference)
        return None
    return LockedIncident(work, incident)


def _photographer(event: PhotoAccepted | PhotoRefused, incident: LockedIncident) -> str:
    return event.by or EmergencyReport.model_validate(incident.row.report).reporter.name


def on_public_file_inspected(event: PublicFileInspected, work: Work) -> None:
    """Its page shows it, or tells the editor why not."""
    facts = {"revision": work.cause.sequence if work.cause else 0, **event.model_dump()}
    contacts.upsert(work.session, InspectedFile, facts)


def _party(work: Work, case_id: str) -> CaseParty:
    party = contacts.case_party(work.session, case_id)
    if party is None:
        raise NotHeardOfYet
    return party


def _name_case(party: CaseParty, language: Language) -> str:
    if party.number is None:
        return word("case.draft", language, type=in_language(party.type_title, language))
    return word("case.numbered", language, number=party.number)
