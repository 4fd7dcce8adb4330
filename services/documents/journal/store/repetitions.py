"""Queries for the documents that reveal an entry, by its text, file name or persons."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from sqlalchemy import ColumnElement, exists, or_, select
from sqlalchemy.orm import Session

from services.chassis.norway.postal import postal_lines
from services.documents.catalogue.kinds import ANY_KIND
from services.documents.contract.names import mentions
from services.documents.contract.types import Shield, ShieldScope
from services.documents.journal.generated_text import GeneratedText
from services.documents.journal.rules import names_file
from services.documents.journal.store import persons
from services.documents.journal.store.persons import Protected
from services.documents.journal.store.texts import texts_of
from services.documents.model import CaseAccess, Document, Shielding
from services.documents.model.shieldings import Reach
from services.documents.store.access import shown_to_firms, shown_to_parties

_PUBLIC: ShieldScope = "public"
_IS_INTERNAL = Document.journal_type.in_(("N", "X")) & Document.journal_number.is_not(None)
_IS_ENTRY = Document.sent_at.is_not(None) & Document.redacts.is_(None)
_DECISIONS = ("decision", "statement", "acceptance", "repair_order")


class Cause(NamedTuple):
    """The shielding that a generated document would defeat."""

    terms: Shield
    reach: Reach
    is_repeated: bool
    """Whether the document repeats the entry's text, and does not merely name its file."""


def list_revealing(session: Session, entry: Document, scope: ShieldScope) -> dict[Document, Reach]:
    """Return the documents that repeat the entry or name its file, with the shielding they need.

    A name reveals nothing while another file with that name is visible within the scope.
    """
    case_id, is_other = entry.case_id, Document.id != entry.id
    is_name_secret = entry.filename not in _names(session, case_id, is_other, _shown(scope))
    of_person = _identifies_person(session, entry)
    is_source = ~is_other | Document.private_party if of_person else ~is_other
    sources = texts_of(session, case_id, is_source)
    own, found = sources.get(entry), {}
    for row, text in texts_of(
        session, case_id, (shown_to_firms() | _IS_INTERNAL) & is_other
    ).items():
        is_copy = any(map(text.repeats, sources.values()))
        is_named = is_name_secret and names_file(text.content, entry.filename)
        if (is_copy or is_named) and row.journal_type in ("I", "U"):
            found[row] = _reach(
                scope, row, is_version=any(map(text.is_version_of, sources.values()))
            )
        elif own and text.quoted(own.phrases):
            found[row] = _reach(scope, row, is_own_quotation=_is_applicants(session, row))
    if of_person:
        theirs = _list(session, case_id, Document.private_party.is_(True), is_other)
        found |= {row: _reach(scope, row) for row in theirs}
    return found


def list_naming(session: Session, case_id: str, names: Protected) -> list[Document]:
    """List the case's entries that name a protected person, or quote a related case's entry."""
    entries = texts_of(session, case_id, _IS_ENTRY) if any(names) else {}
    return [row for row, text in entries.items() if _reveals(row, text, names)]


def _names_person(row: Document, text: GeneratedText, names: Protected) -> bool:
    return (
        mentions((row.title, row.filename, row.correspondent), names.in_description_of(row))
        or mentions(text.content, names.names)
        or (not row.firm_id and mentions(text.not_from_form, names.correspondents))
    )


def _quotes_related(text: GeneratedText, protected: Protected) -> bool:
    """A related case's form repeats the property and the like, so it counts by `openings` only."""
    is_form = text.record == "application" or text.letter == "receipt"
    return not is_form and bool(text.quoted(protected.phrases))


def _reveals(row: Document, text: GeneratedText, protected: Protected) -> bool:
    return _names_person(row, text, protected) or _quotes_related(text, protected)


def cause_of(session: Session, row: Document, protection: persons.Protection) -> Cause:
    """Return what a document needs if it reveals the protection's person or text.

    A firm retains an entry in which only its own text has the name. The applicant also retains a
    quotation, and the rest of what it sent, except answers.
    """
    shielding, text = (
        protection.shielding,
        texts_of(session, row.case_id, Document.id == row.id)[row],
    )
    is_quotation = not _names_person(row, text, protection.protected)
    is_sent = row.direction == "incoming" and row.record != "answer"
    is_own = _is_named_by_sender_alone(row, text, protection.protected) or (
        (is_sent or is_quotation) and _is_applicants(session, row)
    )
    reach = _reach(shielding.own_scope, row, is_own_quotation=is_own)
    return Cause(shielding.terms(), reach, True)


def _is_named_by_sender_alone(row: Document, text: GeneratedText, protected: Protected) -> bool:
    names = protected.names | protected.correspondents
    is_firms = row.direction == "incoming" and bool(row.firm_id)
    return is_firms and not (
        mentions(text.not_by_sender, names) or _quotes_related(text, protected)
    )


def _is_applicants(session: Session, row: Document) -> bool:
    """Return whether the present applicant wrote the document, or it was written to them."""
    case = session.get_one(CaseAccess, row.case_id)
    if row.direction == "incoming":
        return row.firm_id == case.firm_id
    return case.transferred_at is None or row.created_at > case.transferred_at


def _reach(
    scope: ShieldScope, row: Document, *, is_own_quotation: bool = False, is_version: bool = False
) -> Reach:
    """Return whom a revealing document is hidden from.

    The applicant retains a decision about it, and a quotation that it has written or was sent.
    """
    if scope == "public" or row.direction == "internal":
        return Reach.PUBLIC
    is_decision = row.letter in _DECISIONS and not (row.private_party or is_version)
    return Reach.OTHER_FIRMS if is_decision or is_own_quotation else Reach.ALL_FIRMS


def _identifies_person(session: Session, entry: Document) -> bool:
    """Return whether the entry gave a person's name or address, which their other entries repeat.

    That is the application, a reply or correction that has the present name or address, or a scan
    of the person's letter, whose text is unknown.
    """
    is_scan = entry.upload_id and entry.journal_type == "I" and entry.kind == ANY_KIND
    if is_scan and entry.private_party:
        sender = entry.correspondent
        return not sender or session.get_one(CaseAccess, entry.case_id).shares_name(sender)
    if entry.record not in ("answer", "internal"):
        return entry.record == "application" and entry.private_party
    case = session.get(CaseAccess, entry.case_id)
    if case is None or not case.private_party:
        return False
    details = case.private_party, *postal_lines(case.postal_address or "")[:1]
    texts = texts_of(session, entry.case_id, Document.id == entry.id).values()
    return any(x in str(text.content["body"]) for text in texts for x in details)


def _list(session: Session, case_id: str, *which: ColumnElement[bool]) -> Sequence[Document]:
    query = select(Document).where(Document.case_id == case_id, *which)
    return session.scalars(query.order_by(Document.created_at, Document.id)).all()


def list_dependent(session: Session, case_id: str) -> list[Document]:
    """List the documents whose shielding, or its scope, is due to an entry that they reveal."""
    return list(_list(session, case_id, _shielded(or_(Shielding.along, Shielding.widened))))


def has_shielding(session: Session, case_id: str) -> bool:
    """Return whether any entry of the case is shielded."""
    return bool(_names(session, case_id, _shielded()))


def may_be_revealed(session: Session, case_id: str) -> bool:
    """Return whether any entry of the case, or of a related one, is shielded."""
    shielded = exists().where(persons.in_group_of(case_id, Document.case_id), _shielded())
    return bool(session.scalar(select(shielded)))


def has_shielded_decision(session: Session, case_id: str) -> bool:
    decisions = Document.letter.in_(("decision", "statement", "repair_order"))
    return bool(_names(session, case_id, _shielded(), decisions))


def find_cause(session: Session, row: Document, now: datetime) -> Cause | None:
    """Return the widest unexpired shielding of an entry that the document reveals."""
    shielded = session.execute(
        select(Document, Shielding)
        .join(Shielding, Shielding.document_id == Document.id)
        .where(
            Document.case_id == row.case_id,
            Document.id != row.id,
            Shielding.lifted_at.is_(None),
            ~Shielding.along,
            or_(Shielding.ends_at.is_(None), Shielding.ends_at > now),
        )
        .order_by(Shielding.shielded_at)
    ).all()
    ids = [row.id, *(entry.id for entry, _ in shielded)]
    texts = texts_of(session, row.case_id, Document.id.in_(ids))
    inheriting = Document.private_party & _shielded() & (Document.id != row.id)
    identifying = {entry for entry, _ in shielded if _identifies_person(session, entry)}
    of_person = texts_of(session, row.case_id, inheriting).values() if identifying else ()
    repeats_person = row in texts and any(map(texts[row].repeats, of_person))
    text = texts.get(row)
    causes = [
        cause_of(session, row, each)
        for each in persons.list_protections(session, row.case_id, now)
        if text and each.entry is not row and not row.redacts
        if _reveals(row, text, each.protected)
    ]
    for entry, each in shielded:
        own, scope = texts.get(entry), each.own_scope
        is_of_person = (row.private_party or repeats_person) and entry in identifying
        if is_of_person or (text and own and text.repeats(own)):
            others = [*of_person, own] if own else of_person
            is_version = bool(text and any(map(text.is_version_of, others)))
            causes.append(Cause(each.terms(), _reach(scope, row, is_version=is_version), True))
        elif text and own and text.quoted(own.phrases):
            is_own = _is_applicants(session, row)
            causes.append(Cause(each.terms(), _reach(scope, row, is_own_quotation=is_own), True))
        elif text and names_file(text.content, entry.filename):
            causes += [
                Cause(each.terms(), _reach(within, row), False)
                for within in dict.fromkeys((scope, _PUBLIC))
                if entry.filename not in _names(session, row.case_id, _shown(within))
            ]
    return max(causes, key=lambda cause: (cause.reach, cause.is_repeated), default=None)


def find_withheld(session: Session, case_id: str, names: Protected) -> dict[str, list[str]]:
    """Return the fields of `TextWithheld` for the entries that staff have shielded from firms.

    They include the entries and later outcomes of a shielded person's case, and what repeats them.
    A passage is no secret if a letter that firms can open has it too, such as a standard text.
    A text that is shielded for one of the `names` stays on the case, where only the name is masked.
    """
    from_firms = Shielding.scope == "party"
    had_person = exists().where(
        CaseAccess.case_id == case_id, CaseAccess.private_party.is_not(None)
    )
    own = _shielded(from_firms, ~Shielding.along, ~Shielding.widened) | (
        (Document.private_party | (had_person & (Document.record == "outcome")))
        & _shielded(from_firms)
    )
    entries = texts_of(session, case_id, own & Document.journal_type.in_(("I", "U")))
    is_open = shown_to_firms() & shown_to_parties()
    phrases = _phrases(session, case_id, own, is_open)
    hidden = texts_of(session, case_id, _shielded(from_firms))
    files = _names(session, case_id, own)

    def is_withheld(row: Document, text: GeneratedText) -> bool:
        is_quotation = row.record != "application" and bool(
            text.quoted(names.phrases.union(phrases))
        )
        if any(map(text.is_version_of, entries.values())):
            return True
        if _names_person(row, text, names) and not any(names_file(text.content, x) for x in files):
            return is_quotation and not _is_applicants(session, row)
        return is_quotation or row.record == "message"

    entries |= {row: text for row, text in hidden.items() if is_withheld(row, text)}
    passages = {passage for text in entries.values() for passage in text.written}
    for name in files:
        passages.update(*(text.passages_naming(name) for text in hidden.values()))
    if passages:
        is_open_letter = Document.letter.is_not(None) & shown_to_firms()
        for text in texts_of(session, case_id, is_open_letter).values():
            passages -= text.shown
    sources = [row.source for row in entries if row.source]
    return {
        "sources": sorted(sources),
        "unpublished_sources": sorted(
            row.source for row in _list(session, case_id, _shielded(~Shielding.along)) if row.source
        ),
        "passages": sorted(passages),
        "phrases": phrases,
        "unpublished_phrases": _phrases(
            session, case_id, _shielded(~Shielding.along), _shown("public")
        ),
    }


def _phrases(
    session: Session, case_id: str, secret: ColumnElement[bool], is_open: ColumnElement[bool]
) -> list[str]:
    """Return the phrases of the `secret` entries, except those that staff have left open."""
    found = frozenset().union(*(x.phrases for x in texts_of(session, case_id, secret).values()))
    for text in texts_of(session, case_id, is_open).values() if found else ():
        found -= text.quoted(found)
    return sorted(found)


def list_inherited(session: Session, now: datetime) -> Sequence[Document]:
    """List a batch of documents whose shielding by an earlier release is due to be applied."""
    due = select(Document).where(_shielded((Shielding.apply_at <= now) & Shielding.in_force))
    return session.scalars(due.order_by(Document.case_id).limit(20)).all()


def _shown(scope: ShieldScope) -> ColumnElement[bool]:
    """Filter to the documents that firms (`party`) or the public may see."""
    return shown_to_firms() if scope == "party" else shown_to_firms() & ~_shielded()


def _names(session: Session, case_id: str, *which: ColumnElement[bool]) -> set[str]:
    query = select(Document.filename).where(Document.case_id == case_id, *which)
    return set(session.scalars(query))


def _shielded(*how: ColumnElement[bool]) -> ColumnElement[bool]:
    holds = Shielding.document_id == Document.id, Shielding.lifted_at.is_(None)
    return exists().where(*holds, *how)
