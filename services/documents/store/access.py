"""SQL conditions for access to cases and documents, used by every lookup and list."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, and_, case, exists, false, func, or_
from sqlalchemy.orm import InstrumentedAttribute, aliased

from services.cases.contract.readers import DOCUMENT_READERS, FIRM_READERS
from services.chassis.messages import Actor
from services.documents.contract.folders import ISSUE
from services.documents.model import CaseAccess, Document, Shielding

FOLDER_READERS = ("firm_registrar", "administrator", "auditor")
"""The staff roles that may read a firm's own documents."""
FOLDER = "foretak"
"""The placeholder case number of a firm's folder."""
INCIDENT_READERS = ("duty_officer", "administrator")
"""The staff roles that may see incident photos."""
ISSUE_READERS = ("administrator",)
"""The staff roles that may see images attached to problem reports about the portal."""
PUBLISHERS = ("editor", "administrator")
"""The staff roles that may see public files before they are published."""
PUBLISHED = "publisert"
"""The placeholder case number of a utility's folder of public files."""
_IS_REPORT = CaseAccess.number == CaseAccess.case_id
"""SQL condition for the folders of incidents and problem reports.

Their reference number is stored as both the case id and the case number.
"""
_IS_ISSUE = and_(_IS_REPORT, CaseAccess.case_id.startswith(ISSUE))
_PERSONAL_FORMS = ("message", "supplement", "appeal")
"""The values of `answers` for the forms that one user writes and sends."""
_SENDER = case((Document.journal_type == "I", Document.firm_id))
_MAIN = aliased(CaseAccess, name="main_case")


def visible_to(actor: Actor) -> ColumnElement[bool]:
    """Filter to the cases and folders that the actor may see at their current utility.

    A firm sees its own cases and those it is a party to. Staff see a case once it is submitted and
    has a number, so drafts are private to their firms.
    """
    if _is_firm(actor):
        on_it = or_(CaseAccess.firm_id == actor.firm_id, CaseAccess.parties.has_key(actor.firm_id))
        return and_(on_it, CaseAccess.utility == actor.utility)
    if actor.audience == "operator" and actor.utility:
        return and_(CaseAccess.utility == actor.utility, _shown_to_staff(actor))
    return false()


def _shown_to_staff(actor: Actor) -> ColumnElement[bool]:
    """Filter to the submitted cases and the kinds of folder that the staff member's roles allow."""
    cases = CaseAccess.number.not_in((FOLDER, PUBLISHED)) & ~_IS_REPORT
    shown: list[ColumnElement[bool]] = [cases] if actor.has(*DOCUMENT_READERS) else []
    if actor.has(*FOLDER_READERS):
        shown.append(CaseAccess.number == FOLDER)
    if actor.has(*INCIDENT_READERS):
        shown.append(_IS_REPORT & ~_IS_ISSUE)
    if actor.has(*ISSUE_READERS):
        shown.append(_IS_ISSUE)
    if actor.has(*PUBLISHERS):
        shown.append(CaseAccess.number == PUBLISHED)
    return or_(false(), *shown)


def previously_had_by(actor: Actor) -> ColumnElement[bool]:
    """Filter to the cases on which the actor's firm was replaced."""
    if not _is_firm(actor):
        return false()
    had = CaseAccess.previous_firms.contains([actor.firm_id])
    return and_(had, CaseAccess.utility == actor.utility)


def readable_by(actor: Actor) -> ColumnElement[bool]:
    """Filter to the documents that the actor may read.

    These are the documents of visible cases, those shared with one, and a replaced firm's own
    submissions. Firms never see internal entries or those shielded from them, even their own.
    `is_unsent_of` says who may read an unsubmitted file.
    """
    own = and_(previously_had_by(actor), Document.firm_id == actor.firm_id)
    seen = or_(visible_to(actor), own)
    if actor.audience == "contractor":
        seen = and_(
            seen | _is_shared_with(actor),
            shown_to_firms(),
            shown_to_parties() | (func.coalesce(_SENDER, CaseAccess.firm_id) == actor.firm_id),
        )
    sent = and_(Document.sent_at.is_not(None), Document.removed_at.is_(None))
    return or_(and_(sent, seen), and_(visible_to(actor), is_unsent_of(actor)))


def _is_shared_with(actor: Actor) -> ColumnElement[bool]:
    on_it = or_(_MAIN.firm_id == actor.firm_id, _MAIN.parties.has_key(actor.firm_id))
    is_visible = and_(on_it, _MAIN.utility == actor.utility) if _is_firm(actor) else false()
    return Document.shared_with.is_not(None) & exists().where(
        _MAIN.case_id == Document.shared_with, is_visible
    )


def is_public(at: datetime) -> ColumnElement[bool]:
    """Filter to the accepted files that are public at the given time."""
    return and_(Document.public_since <= at, Document.state == "accepted")


def is_unsent_of(actor: Actor) -> ColumnElement[bool]:
    """Filter to files that the actor has attached to a form, reply or message but not yet
    submitted.

    A firm's users share the files of a draft, and those for what the firm owes: a documentation
    item, an item of a deficiency letter or an obligation.
    """
    unsent = and_(Document.sent_at.is_(None), Document.removed_at.is_(None))
    own = Document.uploader_id == actor.user_id
    if actor.audience != "contractor":
        return and_(unsent, own, Document.journal_type != "I")
    in_own_draft = and_(CaseAccess.number.is_(None), CaseAccess.firm_id == actor.firm_id)
    is_owed = and_(Document.firm_id == actor.firm_id, Document.answers.not_in(_PERSONAL_FORMS))
    return and_(unsent, or_(own, in_own_draft, is_owed), Document.journal_type == "I")


def is_on_side_of(actor: Actor, firm_id: InstrumentedAttribute[str | None]) -> ColumnElement[bool]:
    """Filter to uploads made by firms if the actor is a firm user, or by the utility if staff."""
    by_firm = firm_id.is_not(None)
    return by_firm if actor.audience == "contractor" else ~by_firm


def shown_to_firms() -> ColumnElement[bool]:
    """Filter to documents that firms see: their own at once, the utility's once accepted.

    A shielding with the scope `public` makes no difference to firms.
    """
    theirs = and_(Document.journal_type == "I", Document.firm_id.is_not(None))
    sent = and_(Document.journal_type.in_(("I", "U")), Document.state == "accepted")
    hidden = _is_shielded_from_firms(Document.id)
    return and_(or_(theirs, sent), ~hidden, _is_not_obsolete_redaction())


def shown_to_parties() -> ColumnElement[bool]:
    """Filter out the documents that only one firm may see: their sender, or else the applicant."""
    active = Shielding.document_id == Document.id, Shielding.lifted_at.is_(None)
    return ~exists().where(*active, Shielding.applicant_only)


def _is_shielded_from_firms(document_id: InstrumentedAttribute[Any]) -> ColumnElement[bool]:
    active = Shielding.document_id == document_id, Shielding.lifted_at.is_(None)
    return exists().where(*active, Shielding.scope == "party")


def _is_not_obsolete_redaction() -> ColumnElement[bool]:
    """Filter out redacted copies that are superseded or whose original the firms can see."""
    newest = and_(Document.replaced_by.is_(None), _is_shielded_from_firms(Document.redacts))
    return or_(Document.redacts.is_(None), newest)


def _is_firm(actor: Actor) -> bool:
    named = bool(actor.firm_id and actor.utility)
    return actor.audience == "contractor" and named and actor.has(*FIRM_READERS)
