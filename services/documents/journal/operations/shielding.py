"""Operations that shield documents (hide them from firms on a legal basis) and lift shieldings."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.catalogue import legal_bases
from services.documents.contract.operations import (
    LiftShielding,
    ListLegalBases,
    ShieldDocument,
)
from services.documents.contract.types import DocumentView, LegalBases, LegalBasis, Shield
from services.documents.domain.shielding import ensure_may_shield, ensure_not_past
from services.documents.journal.locked_document import LockedDocument
from services.documents.journal.store import naming_letters


def list_legal_bases(request: ListLegalBases, work: Work) -> LegalBases:
    """List the selectable legal bases, each with its act and access restriction."""
    del request, work
    restrictions = legal_bases.table().restrictions
    return LegalBases(
        items=[
            LegalBasis(
                code=basis.code,
                restriction=basis.restriction,
                reference=basis.reference,
                law=basis.law,
                title={**basis.title},
                restriction_title={**restrictions[basis.restriction]},
            )
            for basis in legal_bases.offered()
        ]
    )


def shield_document(request: ShieldDocument, work: Work) -> DocumentView:
    """Hide a document and the letters that mention it from firms, or update its shielding.

    Raises DocumentNotFound, RoleMissing, NotAccepted, and InvalidRequest for an unknown basis, a
    past end date, or a document already sent to the firm unless `sure` is set.
    """
    document = LockedDocument.load(work, request.document_id)
    ensure_may_shield(work.actor)
    document.ensure_accepted()
    legal_bases.ensure_offered(request.basis, "basis")
    ensure_not_past(request.ends_on, work.now, "ends_on")
    if document.was_sent_to_firm and not request.sure and request.with_letters is None:
        raise InvalidRequest(errors=[FieldError(field="sure", code="sent_to_firm")])
    shield = Shield(**request.model_dump(include=set(Shield.model_fields)))
    mentioning = naming_letters.list_mentioning(work.session, document.row)
    document.shield(shield)
    chosen = [] if request.letters is None and request.with_letters is False else request.letters
    for letter in mentioning:
        if chosen is None or letter.id in chosen:
            LockedDocument.load(work, letter.id).shield(shield, along=True)
    return document.view()


def lift_shielding(request: LiftShielding, work: Work) -> DocumentView:
    """Make a document visible to firms again, along with the letters hidden because of it.

    Raises DocumentNotFound, RoleMissing, NotAccepted, NotShielded.
    """
    document = LockedDocument.load(work, request.document_id)
    ensure_may_shield(work.actor)
    document.ensure_accepted()
    document.lift_shielding("lifted", by=work.actor, reason=request.reason)
    work.session.flush()
    for letter in naming_letters.list_safe_to_show(work.session, document.row.case_id):
        shown = LockedDocument.load(work, letter.id)
        shown.lift_shielding("lifted", by=work.actor, reason=request.reason)
    return document.view()
