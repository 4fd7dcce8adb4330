"""How letters get into the journal: ordered from the inspector, or entered before they are set."""

from __future__ import annotations

from typing import Any

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.offload import outside
from services.documents.contract.events import LetterIssued, ReceiptIssued
from services.documents.domain.letter_content import LetterContent, ReceiptContent
from services.documents.letters.letter import Letter, compose
from services.documents.letters.typesetting import typeset
from services.documents.model import Document
from services.documents.store import cases, letters
from services.documents.store.cases import LockedCase
from services.documents.store.files import ensure_stored, store_content
from services.documents.store.inspector_calls import call_inspector


def order(work: Work, case: LockedCase, content: LetterContent, revision: int) -> None:
    """Have the inspector write it, once for each revision of the case."""
    is_new = letters.order(
        work.session,
        id=new_id(),
        utility=case.utility,
        case_id=case.case_id,
        letter=content.kind,
        revision=revision,
        language=content.language or case.language,
        content=content.model_dump(mode="json"),
        at=work.now,
    )
    if is_new:
        call_inspector(work.session)


def issue_receipt(work: Work, case: LockedCase, content: ReceiptContent, revision: int) -> None:
    """Enter it in the journal at once, every word of it fixed; few are ever opened.

    The PDF is made when somebody first opens it, or when the machine has time
    (`typeset_receipt`).
    """
    if case.sender is None:
        order(work, case, content, revision)
        return
    letter, document_id = compose(content, case.language, case.sender), new_id()
    is_new = letters.order(
        work.session,
        id=new_id(),
        utility=case.utility,
        case_id=case.case_id,
        letter=letter.kind,
        revision=revision,
        language=case.language,
        content=letter.sheet,
        at=work.now,
        done_at=work.now,
        document_id=document_id,
    )
    if is_new:
        enter(work, letter, document_id, case.case_id, sha256=None, size=0)


def enter(
    work: Work, letter: Letter, document_id: str, case_id: str, *, sha256: str | None, size: int
) -> None:
    """Put the letter in the journal, with the next number, and publish that it is there.

    Raises NoSuchObject when its bytes are gone: it is to be written again.
    """
    if sha256 is not None:
        ensure_stored(work.session, sha256)
    number = cases.take_journal_number(work.session, case_id)
    letters.enter(
        work.session,
        id=document_id,
        utility=work.actor.utility,
        case_id=case_id,
        filename=letter.filename,
        title=letter.title,
        dated_on=work.now.astimezone(OSLO).date(),
        kind=letter.document_kind,
        letter=letter.kind,
        sender=letter.sheet["sender"],
        at=work.now,
        journal_number=number,
        size=size,
        sha256=sha256,
        media_type="application/pdf",
    )
    if letter.replaces:
        letters.replace_newest(work.session, case_id, letter.kind, document_id)
    facts: dict[str, Any] = {
        "case_id": case_id,
        "document_id": document_id,
        "filename": letter.filename,
        "kind": letter.document_kind,
        "letter": letter.kind,
        "title": letter.title,
        "journal_number": number,
    }
    work.emit(ReceiptIssued(**facts) if letter.kind == "receipt" else LetterIssued(**facts))


def typeset_receipt(work: Work, document: Document) -> None:
    """Make the PDF of an entered receipt, unless somebody has since the document was read.

    Whoever else opens it meanwhile waits. From here on the bytes are those in the store; a process
    that dies before the commit leaves the same bytes for the next to make again.
    """
    work.session.refresh(document, with_for_update=True)
    if document.sha256 is None:
        pdf = outside(typeset, letters.get_content(work.session, document.id))
        document.sha256, document.size = store_content(pdf), len(pdf)
        ensure_stored(work.session, document.sha256)
