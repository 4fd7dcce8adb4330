"""Applies an entry's shielding to the documents that reveal it, and to its text on the case."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from typing import Literal

from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.documents.contract.events import TextWithheld
from services.documents.contract.passages import quotation_questions
from services.documents.contract.types import Shield
from services.documents.journal.locked_document import LockedDocument
from services.documents.journal.store import repetitions
from services.documents.model import CaseAccess, Document
from services.documents.model.shieldings import Reach


def shield_with_letters(
    document: LockedDocument, shield: Shield, chosen: Collection[str] | None = None
) -> None:
    """Shield a document and the `chosen` ones that reveal it; None chooses them all."""
    work, current = document.work, document.shielding
    cause = repetitions.find_cause(work.session, document.row, work.now)
    needed = min(current.reach, cause.reach) if current and cause else Reach.PUBLIC
    if needed > Reach.PUBLIC and shield.scope == "public":
        _widen(document, shield, needed)
    else:
        document.shield(shield)
    shield_revealing(work, document.row, shield, chosen)
    relax_letters(work, document.row.case_id, "lifted", work.actor)


def shield_revealing(
    work: Work, entry: Document, shield: Shield, chosen: Collection[str] | None = None
) -> None:
    """Shield the generated documents that reveal a shielded entry.

    One that has its own `public` shielding retains its terms. Only its scope is widened, for as
    long as the entry is hidden from firms.
    """
    _lock_case(work, entry.case_id)  # a letter that is being issued is seen here, or sees this
    for row, reach in repetitions.list_revealing(work.session, entry, shield.scope).items():
        if chosen is not None and row.id not in chosen:
            continue
        letter = LockedDocument.lock(work, row)
        current = letter.shielding
        if current is None or (current.along and current.reach < reach):
            _shield_along(letter, shield, reach)
        elif current.reach < reach:
            _widen(letter, current.terms(), reach)


def shield_new(work: Work, case_id: str, document_ids: Collection[str]) -> None:
    """Shield newly generated documents that reveal a shielded entry.

    One that only names a file was written for the firm, and is hidden from the public alone. An
    application that an upgrade adds is hidden from firms with the file, as its receipt was.
    """
    if not document_ids or not repetitions.has_shielding(work.session, case_id):
        return
    for document_id in document_ids:
        row = work.session.get_one(Document, document_id)
        if cause := repetitions.find_cause(work.session, row, work.now):
            reach = (
                cause.reach if cause.is_repeated or row.record == "application" else Reach.PUBLIC
            )
            _shield_along(LockedDocument.lock(work, row), cause.terms, reach)
    publish_withheld(work, case_id)


def follow_transfer(work: Work, case_id: str, at: datetime) -> None:
    """Hide from the new applicant the quotations that were left to the former one."""
    case = _lock_case(work, case_id)
    case.transferred_at = max(at, case.transferred_at or at)
    for row in repetitions.list_dependent(work.session, case_id):
        letter = LockedDocument.lock(work, row)
        current, cause = letter.shielding, repetitions.find_cause(work.session, row, work.now)
        if current and current.applicant_only and cause and cause.reach > current.reach:
            _shield(
                letter, current.terms(), cause.reach, along=current.along, widened=current.widened
            )
    publish_withheld(work, case_id)


def ask_about_quotations(work: Work, case_id: str, *texts: str) -> None:
    """Ask staff about each line that repeats one of the case's shielded entries."""
    case = work.session.get(CaseAccess, case_id)
    phrases = frozenset(
        case.withheld.get("unpublished_phrases", ()) if case and case.withheld else ()
    )
    work.checks.ask(*quotation_questions("\n".join(texts).splitlines(), phrases))


def relax_letters(
    work: Work, case_id: str, why: Literal["lifted", "ended"], by: Actor, reason: str = ""
) -> None:
    """Lift or narrow the shieldings of a case's documents that no entry requires any longer."""
    _lock_case(work, case_id)
    for row in repetitions.list_dependent(work.session, case_id):
        letter = LockedDocument.lock(work, row)
        current, cause = letter.shielding, repetitions.find_cause(work.session, row, work.now)
        if current is None or (cause and cause.reach >= current.reach):
            continue
        if current.widened:
            _widen(letter, current.terms(), cause.reach if cause else Reach.PUBLIC)
        elif cause:
            _shield_along(letter, cause.terms, cause.reach)
        else:
            letter.lift_shielding(why, by=by, reason=reason)
    publish_withheld(work, case_id)


def end(
    document: LockedDocument, why: Literal["lifted", "ended"], by: Actor, reason: str = ""
) -> None:
    """End a shielding, or replace it with that of an entry which the document would reveal.

    Staff release such a document by lifting the replacement too. Raises NotShielded.
    """
    work, current = document.work, document.shielding
    cause = repetitions.find_cause(work.session, document.row, work.now)
    if current and cause and (why == "ended" or not current.along):
        _shield_along(document, cause.terms, min(current.reach, cause.reach))
    else:
        document.lift_shielding(why, by=by, reason=reason)


def publish_withheld(work: Work, case_id: str, *, again: bool = False) -> None:
    """Publish what firms may not read on the case, if that has changed or `again` is set."""
    case = _lock_case(work, case_id)
    found = repetitions.find_withheld(work.session, case_id)
    last = {"revision": 0, **{name: [] for name in found}, **(case.withheld or {})}
    if again or last != last | found:
        case.withheld = {**found, "revision": last["revision"] + 1}
        work.emit(TextWithheld(case_id=case_id, **case.withheld), utility=case.utility)


def _lock_case(work: Work, case_id: str) -> CaseAccess:
    work.session.flush()
    return work.session.get_one(CaseAccess, case_id, with_for_update=True, populate_existing=True)


def _shield_along(letter: LockedDocument, cause: Shield, reach: Reach) -> None:
    """Apply an entry's terms to another document. Only a title that the portal wrote is public."""
    row = letter.row
    is_generated = (row.letter or row.record) and row.amended_at is None
    title = {"public_title": row.title[:200] if is_generated else ""}
    _shield(letter, cause.model_copy(update=title), reach, along=True)


def _widen(letter: LockedDocument, own: Shield, reach: Reach) -> None:
    _shield(letter, own, reach, widened=reach > Reach.PUBLIC)


def _shield(letter: LockedDocument, terms: Shield, reach: Reach, **how: bool) -> None:
    scope = {"scope": "party" if reach == Reach.ALL_FIRMS else "public"}
    letter.shield(terms.model_copy(update=scope), applicant_only=reach == Reach.OTHER_FIRMS, **how)
