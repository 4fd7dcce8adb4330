"""RPC operations for the caller's own profile and for importing a person."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.catalogue.common_passwords import is_common
from services.identity.contract.errors import FirmNotFound
from services.identity.contract.operations.people import (
    EndIntroduction,
    GetMe,
    ImportPerson,
    UpdateMe,
)
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.people import PersonView
from services.identity.login.rules.passwords import validate_password
from services.identity.login.store import sessions
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.caller import ensure_owner
from services.identity.people.memberships import Memberships, person_view, usable_memberships
from services.identity.people.rules.acting import Acting
from services.identity.store import firms, hashing, people, utilities


def get_me(_request: GetMe, work: Work) -> PersonView:
    """Return the caller's name, email address, masked mobile number, firms and roles."""
    return _me(work)


def update_me(request: UpdateMe, work: Work) -> PersonView:
    """Change the caller's language or name; publish an event only if a value changed.

    The name is shared by all utilities, so changing it from an SSO session raises StepUpNeeded.
    """
    if request.name:
        ensure_owner(work)
    account = Account.lock(work, work.actor.user_id)
    person = account.person
    before = (person.language, person.name)
    person.language = request.language or person.language
    person.name = request.name or person.name
    if (person.language, person.name) != before:
        account.publish(work.actor.utility)
    return _me(work)


def end_introduction(_request: EndIntroduction, work: Work) -> Nothing:
    person = Account.lock(work, work.actor.user_id).person
    portal: Portal = "operator" if work.actor.audience == "operator" else "contractor"
    person.introduced = sorted({*person.introduced, portal})
    return Nothing()


def import_person(request: ImportPerson, work: Work) -> PersonView:
    """Import a person, or update the memberships of the account with that address.

    Never overwrites name, language, mobile number or password. Idempotent. Raises UnknownUtility,
    FirmNotFound, WeakPassword.
    """
    session, utility = work.session, request.utility
    utilities.get(session, utility)
    person = people.find_by_email(session, request.email) or _create(request, work)
    before = _membership_snapshot(work, person)
    if person.mobile is None and person.revision == 0:
        person.mobile = request.mobile
    acting = Acting(utility)
    if request.firm_orgnr:
        firm = firms.lock_by_orgnr(session, request.firm_orgnr)
        if firms.find(session, firm.firm_id, utility) is None:
            raise FirmNotFound
        people.join_firm(session, person.person_id, firm.firm_id, utility, request.firm_roles)
        acting = Acting(utility, firm.firm_id)
    if request.staff_roles:
        roles = sorted(set(request.staff_roles))
        people.join_staff(session, person.person_id, utility, roles)
    if person.revision == 0 or _membership_snapshot(work, person) != before:
        Account(work, person).publish(utility)
    memberships = Memberships(
        people.firms_of(session, person.person_id), people.positions_of(session, person.person_id)
    )
    return person_view(person, memberships, acting)


def _me(work: Work) -> PersonView:
    """Return the caller's profile and the memberships available to the session."""
    actor = work.actor
    session = sessions.find(work.session, actor.user_id, actor.session_id, work.now)
    memberships = usable_memberships(work, actor.user_id, session.vouched_by if session else "")
    person = people.get(work.session, actor.user_id)
    return person_view(person, memberships, Acting(actor.utility, actor.firm_id))


def _create(request: ImportPerson, work: Work) -> Person:
    password = None
    if request.password is not None:
        validate_password(
            request.password, personal=(request.name, request.email), common=is_common
        )
        password = hashing.hash_password(request.password)
    return people.create(
        work.session,
        work.now,
        email=request.email,
        name=request.name,
        language=request.language,
        password=password,
    )


def _membership_snapshot(work: Work, person: Person) -> list[tuple[str, ...]]:
    """Return a comparable snapshot of the person's memberships and roles."""
    memberships = people.firms_of(work.session, person.person_id)
    positions = people.positions_of(work.session, person.person_id)
    return [
        *((p.firm.firm_id, p.firm.utility, *p.membership.roles) for p in memberships),
        *((position.utility, *position.roles) for position in positions),
    ]
