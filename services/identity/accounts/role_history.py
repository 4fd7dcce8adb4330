"""Reconstructs from the audit log when each staff member held each role."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from operator import attrgetter

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.chassis.db.tables import Audit
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import PersonErased
from services.identity.contract.types.users import RolePeriod
from services.identity.people.store.audit_log import chain_names


def role_periods(session: Session, utility: str) -> list[RolePeriod]:
    """Return every period in which a person held a staff role at the utility, in no set order.

    A locked, deactivated or erased account holds no role.
    """
    entries = _account_entries(session, utility)
    names = chain_names(session, utility, sorted({entry.chain for entry in entries}))
    return [
        period
        for chain, own in groupby(entries, attrgetter("chain"))
        for period in _periods(own, utility, names.get(chain, ""))
    ]


def _account_entries(session: Session, utility: str) -> Sequence[Audit]:
    """Return the account snapshots and erasures of all past and present staff, by person and age.

    An account is shared between utilities, so entries that another utility recorded are included.
    """
    changed = PersonChanged.type_name()
    staff = select(Audit.chain).where(
        Audit.utility == utility,
        Audit.tag == changed,
        Audit.facts["staff_of"].contains([utility]),
    )
    return session.scalars(
        select(Audit)
        .where(Audit.chain.in_(staff), Audit.tag.in_([changed, PersonErased.type_name()]))
        .order_by(Audit.chain, Audit.position)
    ).all()


def _periods(entries: Iterable[Audit], utility: str, name: str) -> Iterator[RolePeriod]:
    current: dict[str, RolePeriod] = {}
    for entry in entries:
        roles = _roles_in(entry, utility)
        for ended in current.keys() - roles:
            yield current.pop(ended).model_copy(update={"until": entry.at})
        for begun in roles - current.keys():
            current[begun] = RolePeriod(
                person_id=entry.facts["person_id"],
                name=name,
                role=begun,
                since=entry.at,
                until=None,
                granted_by=entry.actor.get("name", ""),
            )
    yield from current.values()


def _roles_in(entry: Audit, utility: str) -> set[str]:
    facts = entry.facts
    if utility not in facts.get("staff_of", ()) or not facts.get("active", True):
        return set()
    # A snapshot without `posts` has only the roles of all utilities together.
    posts = facts.get("posts") or [{"utility": utility, "roles": facts["staff_roles"]}]
    return {role for post in posts if post["utility"] == utility for role in post["roles"]}
