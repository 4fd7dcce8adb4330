"""Applies again what was shielded, corrected, unpublished and disposed of since the backup."""

from __future__ import annotations

from collections import defaultdict

from services.chassis.db.restoring import Restoring, copy
from services.documents.journal import letter_shielding, protection
from services.documents.journal.locked_document import LockedDocument
from services.documents.journal.store import persons
from services.documents.model import (
    CaseAccess,
    Disposal,
    Document,
    EntryCorrection,
    PublicJournal,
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
    """Shield each entry as it was, unless the backup shields it more.

    If a shielded entry is lost, the entries that revealed it protect its persons instead.
    """
    session, entries = restoring.work.session, {x.id: x for x in restoring.newer(Document)}
    shielded = [(each, entries[each.document_id]) for each in restoring.newer(Shielding)]
    orphaned: defaultdict[str, list[str]] = defaultdict(list)
    for shielding, entry in shielded:
        if session.get(Document, entry.id) is None and not shielding.along:
            for related in persons.lock_group(session, entry.case_id):
                orphaned[related.case_id] += [*(entry.persons or ()), *(shielding.protects or ())]
    for shielding, entry in shielded:
        if row := session.get(Document, entry.id):
            row.persons = (
                list(dict.fromkeys([*(row.persons or ()), *(entry.persons or ())])) or None
            )
            _shield(restoring, row, shielding, orphaned.get(row.case_id))
    for case_id in sorted({entry.case_id for _, entry in shielded}):
        if case := session.get(CaseAccess, case_id):
            letter_shielding.publish_withheld(restoring.at(case.utility), case_id, again=True)


def _shield(
    restoring: Restoring, row: Document, newer: Shielding, orphans: list[str] | None
) -> None:
    document = LockedDocument.lock(restoring.at(row.utility), row)
    current = document.shielding
    if current and (current.id == newer.id or current.reach > newer.reach):
        return
    is_own = orphans is not None
    terms = newer.terms(protects=sorted({*(newer.protects or ()), *(orphans or ())}))
    how = {"along": newer.along and not is_own, "widened": newer.widened and not is_own}
    document.shield(terms, applicant_only=newer.applicant_only, **how)
    if document.shielding:
        copy(newer, document.shielding, "shielded_at", "shielded_by_id", "shielded_by_name")
    if not how["along"]:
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
