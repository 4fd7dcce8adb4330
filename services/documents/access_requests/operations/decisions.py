"""Operations that choose the documents of an access request and decide on each."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.access_requests import audit, store, views
from services.documents.access_requests.review import Reviewed, review
from services.documents.catalogue import legal_bases
from services.documents.contract.access_requests import (
    MAX_DOCUMENTS,
    AccessRequestView,
    DisclosureDecision,
)
from services.documents.contract.errors import DocumentNotFound
from services.documents.contract.operations.access_requests import (
    AddRequestedDocuments,
    DecideDisclosures,
    ListRequestableDocuments,
)
from services.documents.contract.types import DocumentList, Shield
from services.documents.journal.letter_shielding import shield_with_letters
from services.documents.journal.locked_document import LockedDocument
from services.documents.letters.letter import catalogue
from services.documents.model import AccessRequest, RequestedDocument
from services.documents.store import documents

EXEMPTIONS = ("redacted", "withheld")


def list_requestable_documents(request: ListRequestableDocuments, work: Work) -> DocumentList:
    """List a case's accepted journal entries. Raises InvalidRequest for an unknown number."""
    rows = store.list_entries_of_case(work.session, work.actor, request.case_number)
    if rows is None:
        raise InvalidRequest(errors=[FieldError(field="case_number", code="no_case_with_number")])
    shieldings = documents.find_shieldings(work.session, [row.id for row in rows])
    return DocumentList(items=[row.view(shieldings.get(row.id)) for row in rows])


def add_requested_documents(request: AddRequestedDocuments, work: Work) -> AccessRequestView:
    row = store.lock_open(work.session, work.actor, request.request_id)
    present = {item.document_id for item in store.list_items(work.session, row.id)}
    new = {*request.document_ids} - present
    if len(present) + len(new) > MAX_DOCUMENTS:
        raise InvalidRequest(errors=[FieldError(field="document_ids", code="too_many_requested")])
    entries = store.list_entries(work.session, work.actor, new)
    if len(entries) != len(new):
        raise DocumentNotFound
    for document, case_number in entries:
        item = RequestedDocument(
            request_id=row.id,
            document_id=document.id,
            utility=row.utility,
            case_id=document.case_id,
            case_number=case_number,
            journal_number=document.journal_number,
            dated_on=document.dated_on,
            title="",
            basis="",
        )
        work.session.add(item)
        work.record("access_document_added", **audit.entry(row, **audit.facts_of(item)))
    return views.view_of(row, review(work, row), work.now)


def decide_disclosures(request: DecideDisclosures, work: Work) -> AccessRequestView:
    """Record decisions and removals. Raises DocumentNotFound, InvalidRequest, Overtaken."""
    row = store.lock_open(work.session, work.actor, request.request_id)
    reviewed = review(work, row, lock=True)
    request.ensure_newest(views.version(row, reviewed))
    by_id = {each.item.document_id: each for each in reviewed}
    if not {*request.decisions, *request.removed} <= by_id.keys():
        raise DocumentNotFound
    decided = [
        (by_id[document_id], decision)
        for document_id, decision in request.decisions.items()
        if document_id not in request.removed
    ]
    if errors := [error for each in decided if (error := _error_in(*each))]:
        raise InvalidRequest(errors=errors)
    for each, decision in decided:
        _record(work, row, each, decision)
    # Last, so that a letter shielded with a file does not count as confirmed in its new state.
    for each, decision in decided:
        _shield_if_exempt(work, row, each, decision)
    for document_id in dict.fromkeys(request.removed):
        item = by_id[document_id].item
        work.record("access_document_removed", **audit.entry(row, **audit.facts_of(item)))
        work.session.delete(item)
    return views.view_of(row, review(work, row), work.now)


def _error_in(reviewed: Reviewed, decision: DisclosureDecision) -> FieldError | None:
    def error(field: str, code: str) -> FieldError:
        return FieldError(field=f"decisions.{reviewed.item.document_id}.{field}", code=code)

    if decision.disclosure and reviewed.document is None:
        return error("disclosure", "document_unavailable")
    if decision.disclosure in EXEMPTIONS:
        offered = {basis.code for basis in legal_bases.offered()}
        return None if decision.basis in offered else error("basis", "basis_required")
    if decision.disclosure is None or reviewed.whole_release == "allowed":
        return None
    if reviewed.whole_release == "forbidden":
        return error("disclosure", "shielded_not_released")
    return None if decision.confirmed else error("confirmed", "release_unconfirmed")


def _record(
    work: Work, request: AccessRequest, reviewed: Reviewed, decision: DisclosureDecision
) -> None:
    item, document = reviewed.item, reviewed.document
    before = audit.facts_of(item), item.confirmed_revision
    item.decision = decision.disclosure
    item.basis = decision.basis if decision.disclosure in EXEMPTIONS else ""
    is_confirmed = item.decision == "released" and reviewed.whole_release != "allowed"
    item.confirmed_revision = document.shielding_revision if document and is_confirmed else None
    if (audit.facts_of(item), item.confirmed_revision) != before:
        work.record("access_document_decided", **audit.entry(request, **audit.facts_of(item)))


def _shield_if_exempt(
    work: Work, request: AccessRequest, reviewed: Reviewed, decision: DisclosureDecision
) -> None:
    """Shield an unshielded document from the public, so that the journal agrees with the answer."""
    if decision.disclosure not in EXEMPTIONS or reviewed.shielding or not reviewed.document:
        return
    shield = Shield(
        scope="public",
        basis=decision.basis,
        reason=catalogue().bound("nb")("access.shielding_reason", reference=request.reference),
        public_title=decision.public_title,
    )
    shield_with_letters(LockedDocument.lock(work, reviewed.document), shield)
