"""Messages between firm and utility about a case."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.case.locked import LockedCase
from services.cases.contract.operations.dialogue import (
    ListMessages,
    ReadMessages,
    SendMessage,
    SettleQuestion,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.dialogue import Dialogue, DialogueEntry, ReadMark
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.roles import STAFF_CORRESPONDENTS, ensure_role
from services.cases.messages import store, writing
from services.cases.model import CaseMessage, MessageReading
from services.cases.store import cases, dialogue
from services.chassis.db.work import Work
from services.chassis.messages import Nothing


def list_messages(request: ListMessages, work: Work) -> Dialogue:
    """The newest page or, from a cursor, older ones. Raises CaseNotFound."""
    cases.get(work, request.case_id)
    messages, older = dialogue.list_page(work.session, work.actor, request)
    return Dialogue(items=_entries(work, messages), next=older)


def send_message(request: SendMessage, work: Work) -> DialogueEntry:
    """Write to the other side, which is notified after a quiet moment; or an internal note.

    Raises CaseNotFound, RoleMissing, NotYourPart, ActionNotOpen, InvalidRequest, DocumentNotReady.
    """
    return _entries(work, [writing.write(work, request)])[0]


def settle_question(request: SettleQuestion, work: Work) -> CaseView:
    """Somebody at the utility says that it needs no answer, or has had one by telephone.

    Raises CaseNotFound, RoleMissing.
    """
    case = LockedCase.load(work, request.case_id)
    ensure_role(work.actor, *STAFF_CORRESPONDENTS)
    if case.has_open_question:
        case.settle_question()
        case.note("settle_question", {})
    return case.view()


def read_messages(request: ReadMessages, work: Work) -> Nothing:
    """Mark messages as read; when the reader's side has read all, its notice is cancelled.

    Staff who cannot answer leave no mark: the firm would think that somebody handles it. Raises
    CaseNotFound.
    """
    case, side = cases.get(work, request.case_id), dialogue.side_of(work.actor)
    if side == "utility" and not work.actor.has(*STAFF_CORRESPONDENTS):
        return Nothing()
    newly_read = dialogue.mark_read(work, case, request.up_to)
    if newly_read and not dialogue.count_unread_by_side(work.session, case, side):
        store.cancel(work.session, case, side)
    return Nothing()


def _entries(work: Work, messages: Sequence[CaseMessage]) -> list[DialogueEntry]:
    """Each with its read marks; one statement for all marks."""
    marks = dialogue.list_readings(work.session, messages)
    return [_entry(message, marks[message.id], work.actor.user_id) for message in messages]


def _entry(message: CaseMessage, marks: list[MessageReading], reader: str) -> DialogueEntry:
    return DialogueEntry(
        message_id=message.id,
        number=message.number,
        kind=message.kind,
        text=message.text,
        document_ids=message.document_ids,
        side=message.side,
        by=message.by,
        firm=message.firm,
        at=message.at,
        by_mail=message.by_mail,
        seen=message.by_id == reader or any(mark.person_id == reader for mark in marks),
        read_by=[
            ReadMark(
                person=PersonRef(person_id=mark.person_id, name=mark.name),
                side=mark.side,
                at=mark.at,
            )
            for mark in marks
        ],
    )
