"""Read models of the identity service's firms, people and utilities; the newest revision wins."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import Text, bindparam, or_, select, update
from sqlalchemy.dialects.postgresql import ARRAY, insert
from sqlalchemy.orm import Session

from services.cases.contract.errors import ModuleOff
from services.cases.contract.party_errors import FirmCannotTakePart
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.cases.model import KnownFirm, KnownPerson, KnownUtility
from services.chassis.db.planned import PLANNED, run_planned
from services.chassis.db.work import Work, once_per_read
from services.chassis.i18n import Language, as_language
from services.chassis.messages import Actor
from services.chassis.messages.modules import Module

STOPPED = ("rejected", "suspended", "merged")


def upsert_firm(
    session: Session, firm_id: str, utility: str, revision: int, facts: dict[str, Any]
) -> bool:
    """Store a firm's details at a utility; return False if the revision is not newer."""
    defaults = {"name": "", "orgnr": "", "status": "waiting", "language": "nb", "professions": []}
    written = session.execute(
        insert(KnownFirm)
        .values(firm_id=firm_id, utility=utility, revision=revision, **{**defaults, **facts})
        .on_conflict_do_update(
            index_elements=["firm_id", "utility"],
            set_={**facts, "revision": revision},
            where=KnownFirm.revision < revision,
        )
        .returning(KnownFirm.firm_id)
    )
    return written.one_or_none() is not None


def record_merger(session: Session, utility: str, firm_id: str, into: FirmRef) -> None:
    """Record that a firm, and every firm merged into it earlier, is now merged into `into`.

    The events of a chain of mergers may arrive in any order.
    """
    upsert_firm(session, into.firm_id, utility, 0, {"name": into.name, "orgnr": into.orgnr})
    further = session.scalar(
        select(KnownFirm.merged_into).filter_by(firm_id=into.firm_id, utility=utility)
    )
    session.execute(
        update(KnownFirm)
        .where(
            KnownFirm.utility == utility,
            or_(KnownFirm.firm_id == firm_id, KnownFirm.merged_into == firm_id),
        )
        .values(merged_into=further or into.firm_id)
    )


def upsert_person(session: Session, person_id: str, revision: int, facts: dict[str, Any]) -> bool:
    """Store a person's details; return False if the revision is not newer."""
    written = session.execute(
        insert(KnownPerson)
        .values(person_id=person_id, revision=revision, **facts)
        .on_conflict_do_update(
            index_elements=["person_id"],
            set_={**facts, "revision": revision},
            where=KnownPerson.revision < revision,
        )
        .returning(KnownPerson.person_id)
    )
    return written.one_or_none() is not None


def is_staff(session: Session, person_id: str) -> bool:
    """Return whether the person has a position at any utility."""
    return bool(session.scalar(select(KnownPerson.posts).filter_by(person_id=person_id)))


def upsert_utility(session: Session, utility: str, sequence: int, **facts: Any) -> None:
    """Store a utility's details, unless an event with a later sequence number is already stored."""
    facts["sequence"] = sequence
    session.execute(
        insert(KnownUtility)
        .values(utility=utility, **facts)
        .on_conflict_do_update(
            index_elements=["utility"],
            set_=facts,
            where=KnownUtility.sequence <= sequence,
        )
    )


def find_firm(session: Session, firm_id: str, utility: str) -> KnownFirm | None:
    """Return the latest known details of a firm at a utility, or None."""
    return session.get(KnownFirm, (firm_id, utility), populate_existing=True)


def get_firm(session: Session, firm_id: str, utility: str) -> KnownFirm:
    """Return the latest known details of a firm that must exist at the utility."""
    return session.get_one(KnownFirm, (firm_id, utility), populate_existing=True)


def is_training_utility(session: Session, utility: str) -> bool:
    training = select(KnownUtility.training).where(KnownUtility.utility == utility)
    return bool(session.scalar(training))


_PROFESSIONS = (
    select(KnownUtility.professions)
    .filter_by(utility=bindparam("utility"))
    .execution_options(**PLANNED)
)


def list_professions(session: Session, utility: str) -> list[str]:
    """Return the professions that firms may choose at the utility; empty means all."""
    return session.scalar(_PROFESSIONS, {"utility": utility}) or []


_MODULES_OFF = "SELECT modules_off FROM known_utility WHERE utility = %(utility)s"


def uses(session: Session, utility: str, module: Module) -> bool:
    """Return whether the utility has the module switched on."""
    return module not in _list_modules_off(session, utility)


@once_per_read
def _list_modules_off(session: Session, utility: str) -> list[str]:
    return [x for (off,) in run_planned(session, _MODULES_OFF, {"utility": utility}) for x in off]


def ensure_used(work: Work, module: Module) -> None:
    """Raise ModuleOff unless the actor's utility has the module switched on."""
    if not uses(work.session, work.actor.utility, module):
        raise ModuleOff


def find_utility(session: Session, utility: str) -> KnownUtility | None:
    """Return the utility's settings, or None if no event has described it yet."""
    return session.get(KnownUtility, utility)


def is_firm_stopped(session: Session, firm_id: str, utility: str) -> bool:
    """Return whether the firm is rejected, suspended or merged at the utility."""
    status = session.scalar(
        select(KnownFirm.status).where(KnownFirm.firm_id == firm_id, KnownFirm.utility == utility)
    )
    return status in STOPPED


def has_taken_over(session: Session, actor: Actor, firm_ids: Collection[str | None]) -> bool:
    """Return whether any of the firms was merged into the actor's firm."""
    if not actor.firm_id:
        return False
    merged = select(KnownFirm.firm_id).where(
        KnownFirm.firm_id.in_(firm_ids),
        KnownFirm.utility == actor.utility,
        KnownFirm.merged_into == actor.firm_id,
    )
    return session.scalars(merged.limit(1)).first() is not None


def get_firm_language(session: Session, firm_id: str, utility: str) -> Language:
    """Return the firm's preferred language, bokmål by default."""
    chosen = session.scalar(
        select(KnownFirm.language).where(KnownFirm.firm_id == firm_id, KnownFirm.utility == utility)
    )
    return as_language(chosen or "")


def find_approved_firm(session: Session, utility: str, orgnr: str) -> KnownFirm | None:
    """Return the firm with this organisation number if it is approved at the utility, else None."""
    wanted = {"utility": utility, "orgnr": orgnr, "status": "approved"}
    return session.scalar(select(KnownFirm).filter_by(**wanted))


def get_approved_firm(session: Session, utility: str, orgnr: str) -> KnownFirm:
    """Return the approved firm with this organisation number. Raises FirmCannotTakePart."""
    firm = session.scalar(select(KnownFirm).filter_by(utility=utility, orgnr=orgnr))
    if firm is None or firm.status != "approved":
        raise FirmCannotTakePart(reason="not_approved" if firm else "unknown")
    return firm


def list_people_of(session: Session, firm_id: str, utility: str) -> list[PersonRef]:
    """Return the active users who may act for the firm at the utility, sorted by name."""
    people = session.scalars(
        select(KnownPerson)
        .where(KnownPerson.active, KnownPerson.works_for.contains([f"{firm_id}@{utility}"]))
        .order_by(KnownPerson.name, KnownPerson.person_id)
    )
    return [PersonRef(person_id=person.person_id, name=person.name) for person in people]


def has_left(session: Session, utility: str, person_id: str) -> bool:
    """Return whether the person is known to handle no more cases at the utility."""
    person = session.get(KnownPerson, person_id)
    return person is not None and not person.is_staff(utility, "caseworker")


def find_caseworker(session: Session, utility: str, person_id: str | None) -> PersonRef | None:
    """Return the person if they currently handle cases at the utility, else None."""
    person = session.get(KnownPerson, person_id) if person_id else None
    if person is None or not person.is_staff(utility, "caseworker"):
        return None
    return PersonRef(person_id=person.person_id, name=person.name)


_STAFF = (
    select(KnownPerson.person_id, KnownPerson.name)
    .where(
        KnownPerson.active,
        KnownPerson.posts[bindparam("utility", type_=Text)].has_any(
            bindparam("roles", type_=ARRAY(Text))
        ),
    )
    .order_by(KnownPerson.name, KnownPerson.person_id)
    .execution_options(**PLANNED)
)


def list_staff(session: Session, utility: str, *roles: str) -> list[PersonRef]:
    """Return the active staff who have one of the roles at the utility, sorted by name."""
    people = session.execute(_STAFF, {"utility": utility, "roles": list(roles)})
    return [PersonRef(person_id=person_id, name=name) for person_id, name in people]
