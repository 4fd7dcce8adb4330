"""Adding a message to a case, from the portal or from an email reply."""

from __future__ import annotations

from datetime import timedelta

from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.case.questions import ask_about_quotations
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.events.dialogue import ColleaguesMentioned, MessageSent, NoteWritten
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.readers import FIRM_CORRESPONDENTS, STAFF_CORRESPONDENTS
from services.cases.contract.types.dialogue import Side
from services.cases.contract.types.parties import PersonRef
from services.cases.messages import store
from services.cases.messages.rules import find_mentions
from services.cases.model import CaseMessage, KnownPerson
from services.cases.store import access, cases, dialogue, documents, identity
from services.chassis.db.work import Work
from services.chassis.messages import Actor, FieldError, InvalidRequest

MAX_EMAILED_MESSAGES = 20
"""Daily limit on emailed messages per person and case, since a reply address can leak."""
EMAIL_LIMIT_WINDOW = timedelta(days=1)


def write(work: Work, request: SendMessage, *, by_mail: bool = False) -> CaseMessage:
    """Add the actor's message. Notify the other side, or the colleagues that a note mentions.

    Writing marks the earlier messages as read. Raises CaseNotFound, RoleMissing, NotYourPart,
    ActionNotOpen, InvalidRequest, DocumentNotReady.
    """
    case = LockedCase.load(work, request.case_id)
    firm = work.actor.audience == "contractor"
    work.actor.ensure_role(*(FIRM_CORRESPONDENTS if firm else STAFF_CORRESPONDENTS))
    standing = access.access_level_of(case.row, work.actor)
    if standing == "read":
        raise NotYourPart(standing=standing)
    if case.row.status == "draft":
        raise ActionNotOpen(action="send_message", status="draft", reason="status")
    _ensure_note_fits(request, work.actor)
    documents.mark_submitted(work, request.case_id, request.document_ids)
    mentioned = _find_mentioned(work, request)
    message = dialogue.add(work, case.row, request, by_mail=by_mail, mentioned=mentioned)
    dialogue.mark_read(work, case.row, message.number)
    case.row.updated_at = work.now
    if message.kind == "internal_note":
        _notify_staff(case, message)
    else:
        ask_about_quotations(case, request)
        _notify_other_side(case, message)
    return message


def actor_for_email(work: Work, case_id: str, person_id: str) -> Actor | None:
    """Return an actor for an email's sender if they may write for the case's firm, else None.

    Staff must use the portal: email is too weakly authenticated to speak for the utility.
    """
    session = work.session
    case = cases.lock_for_event(session, case_id, work.actor.utility)
    person = session.get(KnownPerson, person_id)
    if case is None or person is None:
        return None
    firm, since = case.firm, work.now - EMAIL_LIMIT_WINDOW
    if (
        not person.writes_for(case.utility, firm.firm_id)
        or identity.is_firm_stopped(session, firm.firm_id, case.utility)
        or dialogue.count_mailed(session, case_id, person_id, since) >= MAX_EMAILED_MESSAGES
    ):
        return None
    return Actor(
        audience="contractor",
        user_id=person_id,
        name=person.name,
        firm_id=firm.firm_id,
        firm_name=firm.name,
        firm_orgnr=firm.orgnr,
        firm_approved=True,
        utility=case.utility,
        roles=frozenset({"applicant"}),
    )


def _ensure_note_fits(request: SendMessage, actor: Actor) -> None:
    if request.kind != "internal_note":
        return
    if actor.audience == "contractor":
        raise InvalidRequest(errors=[FieldError(field="kind", code="literal_error")])
    if request.document_ids:
        raise InvalidRequest(errors=[FieldError(field="document_ids", code="not_in_notes")])


def _find_mentioned(work: Work, request: SendMessage) -> list[PersonRef]:
    """Return the colleagues that an internal note mentions, each once. Raises InvalidRequest."""
    if request.kind != "internal_note" or "@" not in request.text:
        return []
    mentions = find_mentions(request.text, store.list_colleagues(work.session, work.actor))
    unclear = [person.name for each in mentions if each.is_ambiguous for person in each.people]
    if unclear and request.strict_mentions:
        facts = {"names": ", ".join(dict.fromkeys(unclear))}
        error = FieldError(field="text", code="mention_ambiguous", facts=facts)
        raise InvalidRequest(errors=[error])
    return list({person.person_id: person for each in mentions for person in each.people}.values())


def _notify_staff(case: LockedCase, note: CaseMessage) -> None:
    row = case.row
    case.work.emit(NoteWritten(case_id=row.id, message_id=note.id, by=note.by))
    if note.mentioned:
        case.work.emit(
            ColleaguesMentioned(
                case_id=row.id,
                number=row.number,
                type_title=row.type_title,
                place=row.place,
                message_id=note.id,
                by=note.by,
                mentioned=note.mentioned,
            )
        )


def _notify_other_side(case: LockedCase, message: CaseMessage) -> None:
    session, own = case.work.session, message.side
    other: Side = "utility" if own == "firm" else "firm"
    if own == "firm":
        case.release_from_leaver()
    case.mark_unread_change(case.actor)
    store.cancel(session, case.row, own)
    store.schedule(session, case.row, other, case.work.now)
    asks_firm = own == "utility" and message.kind == "question"
    case.row.firm_asked_at = message.at if asks_firm else None
    if own == "utility":
        case.settle_question()
    elif message.kind == "question":
        case.await_answer()
    case.emit(
        MessageSent,
        message_id=message.id,
        kind=message.kind,
        side=own,
        by=message.by,
        document_ids=message.document_ids,
        record=records.of_message(message),
    )
