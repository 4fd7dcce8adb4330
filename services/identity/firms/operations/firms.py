"""Firms: found by anybody, decided on by the registrar, brought in by the system."""

from __future__ import annotations

from services.chassis.db import cursors
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.identity.catalogue.trades import ensure_professions
from services.identity.contract.errors import (
    FirmElsewhere,
    FirmNotFound,
    FirmNotOpen,
    SameFirm,
)
from services.identity.contract.events.firms import (
    FirmApproved,
    FirmChanged,
    FirmMerged,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.operations.firms import (
    ApproveFirm,
    ApproveFirmName,
    ApproveFirmProfessions,
    CorrectFirm,
    FindFirms,
    GetContact,
    GetFirm,
    ImportFirm,
    LiftSuspension,
    ListFirms,
    LookUpFirm,
    MergeFirm,
    NameFirm,
    RefuseFirmName,
    RefuseFirmProfessions,
    RejectFirm,
    SuspendFirm,
)
from services.identity.contract.types.enums import FirmStatus
from services.identity.contract.types.firms import (
    FirmContact,
    FirmHit,
    FirmHits,
    FirmPage,
    FirmView,
)
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.domain.roles import (
    ensure_handles_cases,
    ensure_may_read_firms,
    ensure_registrar,
)
from services.identity.firms.firm_record import FirmRecord, edition_of, firm_row, profile_of
from services.identity.firms.imported_firms import take_in
from services.identity.firms.store import enhetsregisteret, firm_search
from services.identity.people.account import Account
from services.identity.people.caller import ensure_stepped_up
from services.identity.store import firms, people, utilities

LIVING: tuple[FirmStatus, ...] = ("waiting", "approved")
"""What another firm can become part of; a suspended one can only go."""


def find_firms(request: FindFirms, work: Work) -> FirmHits:
    """ "Finn mitt firma", best match first; an unknown utility simply has no firms."""
    rows = firm_search.search(work.session, request.q, request.utility)
    return FirmHits(items=[FirmHit.model_validate(dict(row._mapping)) for row in rows])


def name_firm(request: NameFirm, work: Work) -> FirmHit:
    """As the search tells of it. Raises FirmNotFound for one the search would not find."""
    row = firm_search.one(work.session, request.firm_id, request.utility)
    if row is None:
        raise FirmNotFound
    return FirmHit.model_validate(dict(row._mapping))


def look_up_firm(request: LookUpFirm, work: Work) -> RegistryAnswer:
    """What Enhetsregisteret said within the last day, else what it says now, or `unavailable`."""
    recent = enhetsregisteret.recent_answer(work.session, request.orgnr, work.now)
    if recent is not None:
        return recent
    answer = enhetsregisteret.ask(request.orgnr)
    if answer.source == "enhetsregisteret":
        enhetsregisteret.save_answer(work.session, answer, work.now)
    return answer


def get_firm(request: GetFirm, work: Work) -> FirmView:
    """Profile, status and contacts; its people for registrars and its own administrators only.

    Raises FirmNotFound for a firm of another utility and for another's firm, RoleMissing for staff
    without the role.
    """
    actor = work.actor
    if actor.audience == "operator":
        ensure_may_read_firms(actor)
    elif request.firm_id != actor.firm_id:
        raise FirmNotFound
    sees_people = actor.audience == "operator" or actor.has("firm_admin")
    return FirmRecord.load(work, request.firm_id).view(with_people=sees_people)


def get_contact(request: GetContact, work: Work) -> FirmContact:
    """The person's own number and address while they are of the firm, else the firm's.

    Raises RoleMissing, FirmNotFound.
    """
    ensure_handles_cases(work.actor)
    record = FirmRecord.load(work, request.firm_id)
    for person, _roles in people.members(work.session, request.firm_id, work.actor.utility):
        if person.person_id == request.person_id:
            phone = person.mobile or record.known.phone
            return FirmContact(name=person.name, phone=phone, email=person.email)
    return FirmContact(phone=record.known.phone, email=record.emails.post)


def list_firms(request: ListFirms, work: Work) -> FirmPage:
    """The utility's firms, who asked first comes first. Raises RoleMissing."""
    ensure_may_read_firms(work.actor)
    rows = firms.page(
        work.session,
        work.actor.utility,
        firms.Wanted(request.status, request.q, request.warned),
        after=cursors.read_time(request.cursor),
        limit=request.limit + 1,
    )
    shown = rows[: request.limit]
    answers = enhetsregisteret.last_answers(work.session, [firm.orgnr for firm, _ in shown])
    more = len(rows) > len(shown)
    return FirmPage(
        items=[firm_row(firm, known, answers.get(firm.orgnr)) for firm, known in shown],
        next=cursors.write(shown[-1][1].asked_at, shown[-1][0].firm_id) if more else None,
    )


def approve_firm(request: ApproveFirm, work: Work) -> FirmView:
    """Let a waiting firm in at this utility, and tell it and who registered it.

    Raises RoleMissing, FirmNotFound, FirmNotOpen for a firm that does not wait, and
    FirmProfileChanged when it is not what was read.
    """
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide("approved", instead_of="waiting", edition=request.edition)
    record.emit(FirmApproved, note=request.note, administrators=record.administrators)
    return record.view()


def reject_firm(request: RejectFirm, work: Work) -> FirmView:
    """Turn a waiting firm down at this utility and tell it why; it may register again.

    Raises what `approve_firm` does.
    """
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide("rejected", instead_of="waiting", reason=request.reason, edition=request.edition)
    record.emit(FirmRejected, administrators=record.administrators)
    return record.view()


def suspend_firm(request: SuspendFirm, work: Work) -> FirmView:
    """Stop an approved firm: it reads and drafts, but sends nothing in, until this is lifted.

    Raises RoleMissing, StepUpNeeded, FirmNotFound, and FirmNotOpen for a firm that is not approved.
    """
    ensure_registrar(work.actor)
    ensure_stepped_up(work)
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide("suspended", instead_of="approved", reason=request.reason)
    record.emit(FirmSuspended)
    return record.view()


def lift_suspension(request: LiftSuspension, work: Work) -> FirmView:
    """Approve a suspended firm again, and tell it.

    Raises RoleMissing, FirmNotFound, and FirmNotOpen for a firm that is not suspended.
    """
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide("approved", instead_of="suspended")
    record.emit(SuspensionLifted)
    return record.view()


def approve_firm_name(request: ApproveFirmName, work: Work) -> FirmView:
    """The new name is used everywhere. Raises RoleMissing, FirmNotFound, NameNotWaiting."""
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide_name(request.name, approved=True)
    return record.view()


def refuse_firm_name(request: RefuseFirmName, work: Work) -> FirmView:
    """The firm keeps its name and is told why. Raises RoleMissing, FirmNotFound, NameNotWaiting."""
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide_name(request.name, approved=False, reason=request.reason)
    return record.view()


def approve_firm_professions(request: ApproveFirmProfessions, work: Work) -> FirmView:
    """Case types for them are open to the firm. Raises RoleMissing, FirmNotFound,
    ProfessionsNotWaiting."""
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide_professions(request.professions, approved=True)
    return record.view()


def refuse_firm_professions(request: RefuseFirmProfessions, work: Work) -> FirmView:
    """The firm keeps those it has and is told why. Raises RoleMissing, FirmNotFound,
    ProfessionsNotWaiting."""
    record = FirmRecord.for_registrar(work, request.firm_id)
    record.decide_professions(request.professions, approved=False, reason=request.reason)
    return record.view()


def merge_firm(request: MergeFirm, work: Work) -> FirmView:
    """People, keys, invitations, proofs and professions move; running cases follow the event.

    Only at the registrar's own utility: others decide for themselves. Raises RoleMissing,
    StepUpNeeded, SameFirm, FirmNotFound, and FirmNotOpen when one of them is no living firm here.
    """
    ensure_registrar(work.actor)
    ensure_stepped_up(work)
    if request.firm_id == request.into:
        raise SameFirm
    # Locked in the order of their ids, so that two merges never wait for each other.
    both = {
        firm_id: FirmRecord.load(work, firm_id, lock=True)
        for firm_id in sorted((request.firm_id, request.into))
    }
    gone, into = both[request.firm_id], both[request.into]
    for record, allowed in ((gone, (*LIVING, "suspended")), (into, LIVING)):
        if record.known.status not in allowed:
            raise FirmNotOpen(status=record.known.status)
    moved = firms.hand_over(work.session, gone.known, into.known)
    gone.set_status("merged")
    gone.known.merged_into = into.firm.firm_id
    work.session.flush()
    gone.emit(
        FirmMerged,
        into=into.firm.firm_id,
        into_orgnr=into.firm.orgnr,
        into_name=into.known.name,
        emails=into.emails,
        language=into.known.language,
    )
    into.emit(FirmChanged)
    for person_id in moved:
        Account.lock(work, person_id).publish(work.actor.utility)
    return into.view()


def correct_firm(request: CorrectFirm, work: Work) -> FirmView:
    """Its cases follow, and the register is asked about the new number.

    What it was stands in the trail. Raises RoleMissing, StepUpNeeded, FirmNotFound, FirmElsewhere,
    Overtaken, and InvalidRequest for the number of another firm.
    """
    record = FirmRecord.for_registrar(work, request.firm_id)
    ensure_stepped_up(work)
    request.ensure_newest(edition_of(record.row))
    firm, known = record.firm, record.known
    before, said = (known.name, firm.orgnr), (request.name, request.orgnr)
    if before == said:
        return record.view()
    if request.orgnr != firm.orgnr:
        if firms.find_by_orgnr(work.session, request.orgnr) is not None:
            raise InvalidRequest(errors=[FieldError(field="orgnr", code="of_another_firm")])
        if len(firms.at_every_utility(work.session, firm.firm_id)) > 1:
            raise FirmElsewhere
        firm.orgnr, firm.checked_at, firm.main_orgnr = request.orgnr, None, None
    known.name, known.wanted_name = request.name, None
    work.session.flush()
    facts = {"before": list(before), "now": list(said)}
    work.record("firm_corrected", chain=f"firm:{firm.firm_id}", facts=facts)
    record.emit(FirmChanged)
    return record.view()


def import_firm(request: ImportFirm, work: Work) -> FirmView:
    """A new firm waits or is approved as said; a known one's profile is renewed, its status never
    lowered. Repeating it changes and tells nothing.

    Raises UnknownUtility.
    """
    utilities.get(work.session, request.utility)
    profile = profile_of(
        request.firm, request.emails or request.firm.emails, ensure_professions(request.professions)
    )
    approve = request.status == "approved"
    record, _ = take_in(work, request.utility, request.orgnr, profile, approve=approve)
    return record.view()
