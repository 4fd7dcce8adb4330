"""Construction and signing of the `Actor` that represents a caller to other services."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import Any

from services.chassis import clock
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.tokens import TokenSigner
from services.identity.api_keys.rules import roles_of_firm_key, roles_of_utility_key
from services.identity.contract.types.login import ActingChoice
from services.identity.login.model.sessions import LoginSession
from services.identity.model.firms import ApiKey, Firm, FirmAtUtility
from services.identity.model.people import CalendarAddress, Person, Staff
from services.identity.people.rules.lifetimes import step_up_expiry
from services.identity.settings import identity_settings
from services.identity.store import qualifications
from services.identity.store.people import FirmMembership, roles_at

ActingContext = LoginSession | CalendarAddress
"""A session or calendar feed, which determines the utility and firm that an actor acts for."""


@lru_cache(maxsize=1)
def signer() -> TokenSigner:
    """Return the process-wide token signer.

    It rereads the key file on each use, so keys can be rotated.
    """
    return TokenSigner(identity_settings().token_private_keys)


def contractor(
    work: Work, person: Person, firms: Sequence[FirmMembership], session: ActingContext
) -> Actor:
    """Build the actor for a firm user, with their roles and the firm's qualifications."""
    acting_for = (session.firm_id, session.utility)
    member = next((p for p in firms if (p.firm.firm_id, p.firm.utility) == acting_for), None)
    firm_fields: dict[str, Any] = {}
    if member:
        firm_fields = {
            **_firm(work, member.firm, member.orgnr),
            "roles": frozenset(member.membership.roles),
        }
    mobile = person.mobile or ""
    return Actor(audience="contractor", **_person(person, session), mobile=mobile, **firm_fields)


def operator(person: Person, positions: Sequence[Staff], session: ActingContext) -> Actor:
    """Build the actor for a staff member, with their roles at the current utility."""
    roles = frozenset(roles_at(positions, session.utility))
    return Actor(audience="operator", **_person(person, session), roles=roles)


def machine(work: Work, key: ApiKey, firm: Firm, known: FirmAtUtility) -> Actor:
    """Build the actor for an API key, with its id and name and at most the applicant role."""
    return Actor(
        audience="contractor",
        user_id=key.key_id,
        name=key.name,
        utility=key.utility,
        session_id=key.key_id,
        roles=roles_of_firm_key(key.scopes),
        scopes=frozenset(key.scopes),
        **_firm(work, known, firm.orgnr),
    )


def utility_machine(key: ApiKey) -> Actor:
    """Build the actor for an API key of the utility's own, with one role per scope."""
    return Actor(
        audience="operator",
        user_id=key.key_id,
        name=key.name,
        utility=key.utility,
        session_id=key.key_id,
        roles=roles_of_utility_key(key.scopes),
        scopes=frozenset(key.scopes),
    )


def firms_to_choose(firms: Sequence[FirmMembership]) -> list[ActingChoice]:
    """Return the firms that the user can switch between; empty if there are fewer than two."""
    if len(firms) < 2:
        return []
    return [
        ActingChoice(firm_id=p.firm.firm_id, utility=p.firm.utility, name=p.firm.name)
        for p in firms
    ]


def utilities_to_choose(positions: Sequence[Staff]) -> list[ActingChoice]:
    """Return the utilities a staff member can switch between; empty if fewer than two."""
    if len(positions) < 2:
        return []
    return [ActingChoice(firm_id="", utility=position.utility, name="") for position in positions]


def _person(person: Person, session: ActingContext) -> dict[str, Any]:
    stepped_up_until = None
    if isinstance(session, LoginSession):
        stepped_up_until = step_up_expiry(session.opened_at, session.stepped_up_at)
    return {
        "user_id": person.person_id,
        "name": person.name,
        "utility": session.utility,
        "session_id": session.session_id,
        "language": person.language,
        "stepped_up_until": stepped_up_until,
    }


def _firm(work: Work, known: FirmAtUtility, orgnr: str) -> dict[str, Any]:
    """Return the actor's firm fields, including its verified qualifications valid today."""
    codes = qualifications.valid_codes(work.session, known.firm_id, known.utility, clock.today())
    return {
        "firm_id": known.firm_id,
        "firm_name": known.name,
        "firm_orgnr": orgnr,
        "firm_approved": known.status == "approved",
        "firm_pending": known.status == "waiting",
        "professions": frozenset(known.professions),
        "qualifications": codes,
    }
