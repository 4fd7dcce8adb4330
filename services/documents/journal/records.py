"""Entry of applications, answers, messages and outcomes in a case's journal."""

from __future__ import annotations

import json
from collections.abc import Iterable

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.records import CaseRecord
from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.documents.contract.types import RecordKind
from services.documents.journal.store import records
from services.documents.letters.records import compose, is_letter, promised_until
from services.documents.store.cases import LockedCase

DOCUMENT_KINDS: dict[RecordKind, str] = {
    "application": "SOKNAD",
    "answer": "SVAR",
    "message": "MELDING",
    "appeal": "KLAGEBREV",
    "outcome": "UTFALL",
    "order": "BESTILLING",
    "internal": "NOTAT",
}


def add_records(
    work: Work, case: LockedCase, event: CaseEvent, written: Iterable[CaseRecord]
) -> dict[str, CaseRecord]:
    """Add the records that the case lacks, and return them by id for the caller to number.

    Like a receipt, each has its text fixed now and its PDF rendered on first access.
    """
    added, utility = {}, case.sender or case.utility
    for record in written:
        # Only earlier releases accepted a notice without a letter.
        if record.subject == "accept_notice" and records.has_letter(
            work.session, case.case_id, "acceptance"
        ):
            continue
        composed = compose(record, event, case.language, utility, case.letterhead)
        document_id, sender = new_id(), record.written_by or record.firm_id or event.firm.firm_id
        is_new = records.add(
            work.session,
            id=document_id,
            utility=case.utility,
            case_id=case.case_id,
            journal_type="X" if record.internal else "I" if record.incoming else "U",
            firm_id=sender if record.incoming else None,
            filename=composed.filename,
            title=composed.title,
            dated_on=record.received_on or record.at.astimezone(OSLO).date(),
            received_on=record.received_on,
            private_party=event.applicant.is_person and not record.internal,
            posting="waiting" if is_letter(record, event) else None,
            subject=record.subject,
            promised_until=promised_until(record),
            kind=DOCUMENT_KINDS[composed.kind],
            record=composed.kind,
            source=record.source,
            correspondent="" if record.internal else composed.correspondent,
            by=record.by or (utility if record.received_on else composed.sheet["sender"]),
            at=record.at,
            sheet=composed.sheet,
            persons=json.dumps(record.persons) if record.persons else None,
        )
        if is_new:
            added[document_id] = record
    return added
