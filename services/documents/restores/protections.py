"""Applies again what was shielded, corrected, unpublished and disposed of since the backup."""

from __future__ import annotations

from services.chassis.db.restoring import Restoring, copy
from services.documents.journal import letter_shielding, protection
from services.documents.journal.locked_document import LockedDocument
from services.documents.model import (
    CaseAccess,
    Disposal,
    Document,
    EntryCorrection,
    LetterJob,
    PublicJournal,
    RecordSheet,
    RetentionRule,
    Shielding,
)
from services.documents.retention import store as retention


def restrict_public_journal(restoring: Restoring) -> None:
    """Publish only what both the restored and the newer settings would."""
    for newer, journal in restoring.compare(PublicJournal):
        if journal:
            journal.since = journal.since and newer.since and max(journal.since, newer.since)
            journal.delay_days = max(journal.delay_days, newer.delay_days)
            for name in ("omitted_types", "types_without_address"):
                setattr(journal, name, sorted({*getattr(journal, name), *getattr(newer, name)}))


def correct_entries(restoring: Restoring) -> None:
    """A title or a correspondent is often corrected because it named someone."""
    session, entries = restoring.work.session, {x.id: x for x in restoring.newer(Document)}
    for correction, stored in restoring.compare(EntryCorrection):
        if stored is None and (row := session.get(Document, correction.document_id)):
            copy(entries[row.id], row, correction.field, "is_corrected", "amended_at")
            session.add(correction)


def shield(restoring: Restoring) -> None:
    """Shield each entry as it was, unless the backup shields it more."""
    session, entries = restoring.work.session, {x.id: x for x in restoring.newer(Document)}
    shielded = [(each, entries[each.document_id]) for each in restoring.newer(Shielding)]
    _retain(restoring, [entry for shielding, entry in shielded if not shielding.along])
    for shielding, entry in shielded:
        if row := session.get(Document, entry.id):
            known = [*(row.persons or ()), *(entry.persons or ())]
            row.persons = list(dict.fromkeys(known)) or row.persons
            _shield(restoring, row, shielding)
    for case_id in sorted({entry.case_id for _, entry in shielded}):
        if case := session.get(CaseAccess, case_id):
            letter_shielding.publish_withheld(restoring.at(case.utility), case_id, again=True)


def _retain(restoring: Restoring, entries: list[Document]) -> None:
    """Add the lost entries that staff have shielded, since their persons are protected by them."""
    session, added = restoring.work.session, set()
    for entry in entries:
        case = session.get(CaseAccess, entry.case_id)
        if case and case.received and session.get(Document, entry.id) is None:
            entry.source = entry.source and f"lost:{entry.id}"  # a step that is redone has its key
            session.add(entry)
            added.add(entry.id)
    session.flush()
    session.add_all(x for x in restoring.newer(RecordSheet) if x.document_id in added)
    session.add_all(x for x in restoring.newer(LetterJob) if x.document_id in added)


def _shield(restoring: Restoring, row: Document, newer: Shielding) -> None:
    document = LockedDocument.lock(restoring.at(row.utility), row)
    current = document.shielding
    if current and (current.id == newer.id or current.reach > newer.reach):
        return
    how = {name: getattr(newer, name) for name in ("along", "widened", "applicant_only")}
    document.shield(newer.terms(), **how)
    if document.shielding:
        copy(newer, document.shielding, "shielded_at", "shielded_by_id", "shielded_by_name")
    if not newer.along:
        case = restoring.work.session.get_one(CaseAccess, row.case_id)
        number = f"{case.number}-{row.journal_number}"
        restoring.report(
            row.utility, "shielding", number, newer.shielded_at, subject_id=row.case_id
        )


def dispose(restoring: Restoring) -> None:
    """End the rules that were ended, and delete the cases that were deleted."""
    work, rules = restoring.work, {}
    for newer, rule in restoring.compare(RetentionRule):
        if rule:
            rule.ended_at = rule.ended_at or newer.ended_at
        else:
            rules[newer.id] = newer
    for disposal in restoring.newer(Disposal):
        if work.session.get(CaseAccess, disposal.case_id):
            if lost := rules.pop(disposal.rule_id, None):  # the log of disposals names it
                lost.ended_at = work.now
                work.session.add(lost)
            protection.hand_over(restoring.at(disposal.utility), disposal.case_id)
            retention.delete_case(work.session, disposal.case_id, work.now)
            work.session.merge(disposal)
            restoring.report(disposal.utility, "disposal", disposal.number, disposal.disposed_at)
