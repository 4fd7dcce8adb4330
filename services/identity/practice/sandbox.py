"""Creation of practice sandboxes: separate utilities with fictional people and firms.

The fictional accounts have no password, and nothing done with them affects the owner's real
account.
"""

from __future__ import annotations

import secrets
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Actor, practice_code
from services.chassis.norway import parse_orgnr
from services.chassis.tables import folded
from services.identity.contract.errors import TooManyPractices
from services.identity.contract.types.enums import Language, StaffRole
from services.identity.contract.types.practice import PracticeCast
from services.identity.firms.firm_record import REGISTRANT_ROLES, FirmRecord
from services.identity.firms.imported_firms import upsert_imported_firm
from services.identity.model.firms import Utility
from services.identity.model.people import Person
from services.identity.model.practice import Practice
from services.identity.people.account import Account
from services.identity.people.actors import signer
from services.identity.people.views import configured_columns, configured_view, utility_configured
from services.identity.practice import rules
from services.identity.store import firms, people, practices, utilities


def begin(
    work: Work, owner: Person, came_from: str, firm_name: str
) -> tuple[Practice, PracticeCast]:
    """Create a sandbox for a user who has none. Raises NoTraining, TooManyPractices."""
    _ensure_not_too_many(work, owner)
    code = practice_code(utilities.get_training(work.session).utility, new_id())
    there = replace(work, actor=Actor.system("identity", code))
    _make_utility(there, code)
    own, neighbours = _make_firm(there, firm_name), _make_firm(there, rules.NEIGHBOURS_FIRM)
    player = _make_person(there, owner.name, own, rules.PLAYER_ROLES, owner.language)
    colleague = _make_person(there, rules.COLLEAGUE, None, rules.COLLEAGUE_ROLES)
    neighbour = _make_person(there, rules.NEIGHBOUR, neighbours, ())
    begun = Practice(
        utility=code,
        owner_id=owner.person_id,
        came_from=came_from,
        firm_name=firm_name,
        player_id=player.person_id,
        colleague_id=colleague.person_id,
        began_at=work.now,
    )
    work.session.add(begun)
    cast = PracticeCast(
        utility=code,
        player_id=player.person_id,
        firm=_token(code, player, **_of_firm(own)),
        staff=_token(code, player, **_of_staff(rules.PLAYER_ROLES)),
        colleague=_token(code, colleague, **_of_staff((*rules.COLLEAGUE_ROLES, "administrator"))),
        neighbour=_token(code, neighbour, **_of_firm(neighbours)),
    )
    return begun, cast


def _ensure_not_too_many(work: Work, owner: Person) -> None:
    begun = practices.list_begun(work.session, owner.person_id, since=work.now - rules.RATE_WINDOW)
    if len(begun) >= rules.MAX_STARTS:
        wait = begun[-rules.MAX_STARTS] + rules.RATE_WINDOW - work.now
        raise TooManyPractices(retry_after=int(wait.total_seconds()) + 1)


def _make_utility(work: Work, code: str) -> None:
    """Create the sandbox's utility as a copy of the training utility, with a prefixed name."""
    training = configured_view(utilities.get_training(work.session))
    columns = configured_columns(training)
    columns |= {"utility": code, "name": f"{rules.NAME_PREFIX} {training.name}"}
    utility = Utility(**columns)
    work.session.add(utility)
    work.session.flush()
    work.emit(utility_configured(utility))


def _make_firm(work: Work, name: str) -> FirmRecord:
    """Create an approved fictional firm with a test organisation number."""
    profile: dict[str, Any] = {
        "name": name,
        "municipality": rules.TOWN,
        "phone": _made_up_mobile(),
        "email_post": f"post@{_address(name)}.invalid",
        "professions": list(rules.PROFESSIONS),
    }
    record, _ = upsert_imported_firm(
        work, work.actor.utility, _free_orgnr(work), profile, approve=True
    )
    return record


def _free_orgnr(work: Work) -> str:
    """Generate an unused organisation number in Enhetsregisteret's test range (3xxxxxxxx)."""
    while True:
        digits = f"3{secrets.randbelow(10**8):08d}"
        try:
            orgnr = parse_orgnr(digits)
        except ValueError:
            continue
        if firms.find_by_orgnr(work.session, orgnr) is None:
            return orgnr


def _make_person(
    work: Work,
    name: str,
    firm: FirmRecord | None,
    staff_roles: Sequence[StaffRole],
    language: Language = "nb",
) -> Person:
    """Create a fictional person with no password and unreachable contact details."""
    utility, session = work.actor.utility, work.session
    person = people.create(
        session,
        work.now,
        email=f"{new_id()[-6:]}@{utility}.invalid",
        name=name,
        language=language,
        mobile=_made_up_mobile(),
    )
    if firm:
        people.join_firm(session, person.person_id, firm.firm.firm_id, utility, REGISTRANT_ROLES)
    if staff_roles:
        people.join_staff(session, person.person_id, utility, staff_roles)
    Account(work, person).publish(utility)
    return person


def _address(name: str) -> str:
    letters = "".join(letter for letter in folded(name) if letter.isascii())
    return letters[:40] or "foretak"


def _made_up_mobile() -> str:
    return f"{rules.UNASSIGNED_MOBILE_PREFIX}{secrets.randbelow(10**6):06d}"


def _of_firm(record: FirmRecord) -> dict[str, Any]:
    return {
        "audience": "contractor",
        "firm_id": record.firm.firm_id,
        "firm_name": record.known.name,
        "firm_orgnr": record.firm.orgnr,
        "firm_approved": True,
        "roles": frozenset(REGISTRANT_ROLES),
        "professions": frozenset(record.known.professions),
    }


def _of_staff(roles: Sequence[str]) -> dict[str, Any]:
    return {"audience": "operator", "roles": frozenset(roles)}


def _token(utility: str, person: Person, **actor_fields: Any) -> str:
    actor = Actor(user_id=person.person_id, name=person.name, utility=utility, **actor_fields)
    return signer().sign(actor)
