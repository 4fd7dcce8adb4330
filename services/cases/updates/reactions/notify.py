"""Handlers for events from the notify service: incidents handled by a firm, and email replies to
cases.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from services.cases.case.locked import LockedCase
from services.cases.case.urgent_work import application_after, begin_draft, documentation_after
from services.cases.catalogue.case_type import CaseType
from services.cases.contract.events.mail_answers import MailAnswerSettled
from services.cases.contract.events.urgent_work import ApplicationOwed, DocumentationOwed
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.types.drafts import Origin
from services.cases.messages import writing
from services.cases.model import KnownFirm, MailAnswer
from services.cases.store import cases, documents, identity
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Refusal
from services.notify.contract.events.answers import MailAnswered
from services.notify.contract.events.incidents import FirmHandledIncident

log = logger(__name__)


def on_firm_handled_incident(event: FirmHandledIncident, work: Work) -> None:
    """Create the draft application that a firm must submit after handling an incident.

    If the firm's profession may not submit it, the firm is instead notified of what to document and
    who may apply. Nothing happens for a firm that is no longer approved.
    """
    firm = identity.find_approved_firm(work.session, work.actor.utility, event.orgnr)
    application = application_after(work)
    if firm is None or application is None:
        log.info("no_application_after_incident", reference=event.reference)
        return
    if not {*application.definition.professions} & {*firm.professions}:
        work.emit(_documentation_owed(event, firm, application))
        return
    draft = begin_draft(
        work,
        application,
        firm,
        description=event.description,
        place=event.place,
        origin=Origin(incident=event.reference),
    )
    draft.emit(ApplicationOwed, incident=event.reference)


def _documentation_owed(
    event: FirmHandledIncident, firm: KnownFirm, application: CaseType
) -> DocumentationOwed:
    about = application.definition
    return DocumentationOwed(
        incident=event.reference,
        firm=firm.ref,
        place=event.place,
        type_title=about.title,
        for_whom=about.for_whom,
        manual=about.manual,
        parts=documentation_after(application),
    )


class AttachmentNotKnownYet(Exception):
    """The upload event of an email attachment has not arrived yet; the event will be retried."""


def on_mail_answered(event: MailAnswered, work: Work) -> None:
    """Add an email reply as a case message if its sender may write, and publish the outcome.

    Attachments rejected by inspection are omitted; the sender has already been notified why. Raises
    AttachmentNotKnownYet.
    """
    if work.session.get(MailAnswer, event.answer_id):
        return
    files = documents.find(work.session, event.case_id, event.document_ids)
    if files.keys() != {*event.document_ids}:
        raise AttachmentNotKnownYet
    work.session.add(MailAnswer(answer_id=event.answer_id, at=work.now))
    usable = [each for each in event.document_ids if files[each].state != "rejected"]
    message = SendMessage(case_id=event.case_id, text=event.text, document_ids=usable)
    writer, taken = writing.actor_for_email(work, event.case_id, event.person_id), False
    if writer:
        with suppress(Refusal), work.savepoint():
            writing.write(replace(work, actor=writer), message, by_mail=True)
            taken = True
    case = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if case and not taken:
        LockedCase(work, case).remove_files(event.document_ids)
    settled = MailAnswerSettled(
        case_id=event.case_id,
        answer_id=event.answer_id,
        delivery_id=event.delivery_id,
        taken=taken,
        files_left_out=event.files_left_out,
        text_shortened=event.text_shortened,
    )
    work.emit(settled)
