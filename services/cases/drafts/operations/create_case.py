"""Creation of a draft case with prefilled answers."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked_draft import LockedDraft
from services.cases.case.visible import VisibleCase
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.copying import copy_answers, fitting_answers
from services.cases.catalogue.prefill import prefill
from services.cases.contract.errors import CaseNotFound, NotForYourProfession, TypeNotOpen
from services.cases.contract.operations.drafts import CreateCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.drafts import Origin
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.domain.deadlines import local_day
from services.cases.domain.roles import FIRM_WRITERS, ensure_role
from services.cases.store import access, case_types, drafts, utility_rules
from services.chassis.db.work import Work

Form = dict[str, Any]


def create_case(request: CreateCase, work: Work) -> CaseView:
    """Create a draft on the newest version of a case type; unapproved firms may do so too.

    Answers from a copied case override prefilled ones. Raises RoleMissing, NoSuchCaseType,
    NotForYourProfession, TypeNotOpen if the type has closed, and CaseNotFound if the copied or
    referenced case is not the firm's own.
    """
    actor = work.actor
    ensure_role(actor, *FIRM_WRITERS)
    utility_rules.ensure_offered(work.session, actor.utility, request.type)
    case_type = case_types.get_newest(work.session, actor.utility, request.type, work.now)
    _ensure_may_begin(work, case_type)
    reference = _load_own(work, request.reference_case)
    source = _load_own(work, request.copy_of)
    known = {**_last_answers(work, case_type), **_firm_answers(work, case_type)}
    if reference is not None:
        known |= _reference_answers(reference, case_type)
    copied = (
        copy_answers(source.type, source.row.form, case_type, local_day(work.now))
        if source
        else None
    )
    form = {**known, **copied.values} if copied else known
    draft = LockedDraft.begin(
        work,
        case_type,
        FirmRef(firm_id=actor.firm_id, name=actor.firm_name, orgnr=actor.firm_orgnr),
        contact=PersonRef(person_id=actor.user_id, name=actor.name),
        title=request.title or (source.row.title if source else ""),
        form=form,
        origin=Origin(
            copy_of=source.row.ref if source else None,
            reference=reference.row.ref if reference else None,
            dropped=copied.dropped if copied else [],
            prefilled=sorted(known.keys() - (copied.values.keys() if copied else set())),
        ),
    )
    return draft.view()


def _ensure_may_begin(work: Work, case_type: CaseType) -> None:
    terms = case_type.definition
    if work.actor.professions.isdisjoint(terms.professions):
        raise NotForYourProfession(professions=sorted(terms.professions))
    if terms.closes_at is not None and terms.closes_at <= work.now:
        raise TypeNotOpen(opens_at=None, closes_at=terms.closes_at.isoformat())


def _load_own(work: Work, case_id: str | None) -> VisibleCase | None:
    """Load a case to copy from; only the applicant firm may copy its answers."""
    if not case_id:
        return None
    case = VisibleCase.load(work, case_id)
    if access.access_level_of(case.row, work.actor) != "applicant":
        raise CaseNotFound
    return case


def _reference_answers(reference: VisibleCase, case_type: CaseType) -> Form:
    """Return answers prefilled from the referenced case: its number and the shared fields."""
    answers = {case_type.case_field: reference.row.number, **reference.row.form}
    return dict(fitting_answers([case_type.case_field, *prefill().reference], answers, case_type))


def _firm_answers(work: Work, case_type: CaseType) -> Form:
    """Prefill the plumber fields with the applicant's own details if it is a plumbing firm."""
    if "rorlegger" not in work.actor.professions:
        return {}
    firm = {"name": work.actor.firm_name, "orgnr": work.actor.firm_orgnr}
    answers = {name: firm[part] for name, part in prefill().firm.items()}
    return dict(fitting_answers(list(answers), answers, case_type))


def _last_answers(work: Work, case_type: CaseType) -> Form:
    """Return the user's latest answers to the fields that rarely change between jobs."""
    names = [name for name in prefill().last if name in case_type.fields]
    form = drafts.find_last_form(work, names) if names else {}
    return dict(fitting_answers(names, form, case_type))
