"""Lookup of the firm memberships and staff positions that a session may use."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from services.chassis.db.work import Work
from services.chassis.norway import mask_phone
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.login import OpenedSession
from services.identity.contract.types.people import FirmOfPerson, PersonView
from services.identity.login.model.sessions import LoginSession
from services.identity.login.store import provider_logins
from services.identity.model.people import Person, Staff
from services.identity.people.rules.acting import Acting, may_act_as_staff
from services.identity.store import invitations, people


@dataclass(frozen=True)
class Memberships:
    """The firm memberships and staff positions available to a session."""

    firms: Sequence[people.FirmMembership]
    positions: Sequence[Staff]


def usable_positions(work: Work, person_id: str, vouched_by: str) -> list[Staff]:
    """Return the staff positions that a session may use.

    `vouched_by` is the utility whose SSO opened the session, or empty for a password login.
    """
    given = () if vouched_by else provider_logins.utilities_of(work.session, person_id)
    return [
        position
        for position in people.positions_of(work.session, person_id)
        if may_act_as_staff(position.utility, vouched_by=vouched_by, given_by_login=given)
    ]


def usable_memberships(work: Work, person_id: str, vouched_by: str) -> Memberships:
    """Return the memberships that a session may use. An SSO session gets no firms."""
    firms = [] if vouched_by else people.firms_of(work.session, person_id)
    return Memberships(firms, usable_positions(work, person_id, vouched_by))


def may_use_portal(work: Work, person: Person, portal: Portal, *, vouched_by: str = "") -> bool:
    """Return whether an active person has a membership or open invitation for this portal.

    `vouched_by` is the utility whose SSO was used, or empty for a password login.
    """
    if not person.active:
        return False
    has_membership = (
        people.firms_of(work.session, person.person_id)
        if portal == "contractor"
        else usable_positions(work, person.person_id, vouched_by)
    )
    return bool(has_membership) or invitations.has_open(
        work.session, person.email, work.now, staff=portal == "operator"
    )


def person_view(person: Person, memberships: Memberships, acting: Acting) -> PersonView:
    """Build a user's own profile, with their firms and their staff roles at the current utility."""
    return PersonView(
        person_id=person.person_id,
        name=person.name,
        email=person.email,
        mobile_hint=mask_phone(person.mobile) if person.mobile else "",
        language=person.language,
        firms=[
            FirmOfPerson(
                firm_id=member.firm.firm_id,
                name=member.firm.name,
                orgnr=member.orgnr,
                utility=member.firm.utility,
                status=member.firm.status,
                roles=member.membership.roles,
            )
            for member in memberships.firms
        ],
        staff_roles=people.roles_at(memberships.positions, acting.utility),
        utility=acting.utility,
        firm_id=acting.firm_id,
    )


def opened_session(
    work: Work, session: LoginSession, person: Person, secret: str, *, known_as: str = ""
) -> OpenedSession:
    """Build the response that gives the gateway a session and its new secret."""
    memberships = usable_memberships(work, person.person_id, session.vouched_by)
    return OpenedSession(
        secret=secret,
        session_id=session.session_id,
        idle_seconds=int((session.idle_until - work.now).total_seconds()),
        ends_at=session.ends_at,
        person=person_view(person, memberships, Acting(session.utility, session.firm_id)),
        known_as=known_as,
        remembered=session.remembered,
    )
