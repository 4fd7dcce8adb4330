"""Keeps the shielding of letters in step with that of the files that they mention."""

from __future__ import annotations

from collections.abc import Collection
from typing import Literal

from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.documents.contract.types import Shield, ShieldScope
from services.documents.journal.locked_document import LockedDocument
from services.documents.journal.store import naming_letters
from services.documents.model import Document


def shield_with_letters(
    document: LockedDocument, shield: Shield, chosen: Collection[str] | None = None
) -> None:
    """Shield a document and the `chosen` letters that mention it; None chooses them all.

    A letter that has its own `public` shielding retains its terms. Only its scope is widened, for
    as long as the file is hidden from firms.
    """
    work = document.work
    mentioning = naming_letters.list_mentioning(work.session, document.row, shield.scope)
    document.shield(shield)
    for row in mentioning:
        if chosen is not None and row.id not in chosen:
            continue
        letter = LockedDocument.lock(work, row)
        current = letter.shielding
        if current is not None and (current.scope == "party" or shield.scope == "public"):
            continue
        if current is None or current.along:
            _shield_along(letter, shield, shield.scope)
        else:
            letter.shield(current.terms(scope="party"), widened=True)
    relax_letters(work, document.row.case_id, "lifted", work.actor)


def shield_new_letter(work: Work, row: Document) -> None:
    """Shield a newly issued letter from the public if it mentions a shielded file."""
    if cause := naming_letters.find_cause(work.session, row, work.now):
        _shield_along(LockedDocument.lock(work, row), cause, "public")


def shield_new_record(work: Work, row: Document) -> None:
    """Shield a new generated entry that mentions a shielded file.

    An application that an upgrade adds is hidden from firms with the file, as its receipt was.
    Firms can read other records on the case page, so those are hidden from the public only.
    """
    if cause := naming_letters.find_cause(work.session, row, work.now):
        scope = cause.scope if row.record == "application" else "public"
        _shield_along(LockedDocument.lock(work, row), cause, scope)


def relax_letters(
    work: Work, case_id: str, why: Literal["lifted", "ended"], by: Actor, reason: str = ""
) -> None:
    """Lift or narrow the shieldings of a case's letters that their files no longer require."""
    work.session.flush()
    for row in naming_letters.list_dependent(work.session, case_id):
        letter = LockedDocument.lock(work, row)
        current, cause = letter.shielding, naming_letters.find_cause(work.session, row, work.now)
        if current is None or (cause and cause.scope == "party"):
            continue
        if current.widened:
            letter.shield(current.terms(scope="public"))
        elif current.along and cause is None:
            letter.lift_shielding(why, by=by, reason=reason)
        elif current.along and cause and current.scope == "party":
            _shield_along(letter, cause, "public")


def expire(document: LockedDocument, by: Actor) -> None:
    """End an expired shielding. A letter stays shielded while a file still requires it."""
    work, current = document.work, document.shielding
    if current and (current.along or current.widened):
        cause = naming_letters.find_cause(work.session, document.row, work.now)
        if cause:
            _shield_along(document, cause, cause.scope if current.scope == "party" else "public")
            return
    document.lift_shielding("ended", by=by)


def _shield_along(letter: LockedDocument, cause: Shield, scope: ShieldScope) -> None:
    """Apply a file's terms to a letter, whose own title does not name the file."""
    own = {"scope": scope, "public_title": letter.row.title[:200]}
    letter.shield(cause.model_copy(update=own), along=True)
