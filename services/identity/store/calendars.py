"""Queries for secret calendar feed URLs."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import CalendarAddressNotFound
from services.identity.contract.types.enums import Portal
from services.identity.model.people import CalendarAddress, Person
from services.identity.people.rules.acting import Acting


def secret_hash(secret: str) -> str:
    """Return the hash under which a calendar feed's secret is stored."""
    return keyed_hash("calendar", secret)


def list_own(work: Work) -> Sequence[CalendarAddress]:
    """Return the caller's calendar feed URLs for the current firm or utility, ordered by zone."""
    actor = work.actor
    return work.session.scalars(
        select(CalendarAddress)
        .where(
            CalendarAddress.person_id == actor.user_id,
            CalendarAddress.portal == actor.audience,
            CalendarAddress.utility == actor.utility,
            CalendarAddress.firm_id == actor.firm_id,
        )
        .order_by(CalendarAddress.zone)
    ).all()


def replace(work: Work, *, zone: str, secret: str) -> CalendarAddress:
    """Create the caller's feed URL for a calendar, replacing any existing one."""
    actor = work.actor
    for former in list_own(work):
        if former.zone == zone:
            work.session.delete(former)
    work.session.flush()
    address = CalendarAddress(
        address_id=ids.new_id(),
        secret_hash=secret_hash(secret),
        person_id=actor.user_id,
        portal=actor.audience,
        utility=actor.utility,
        firm_id=actor.firm_id,
        zone=zone,
        made_at=work.now,
    )
    work.session.add(address)
    return address


def get_by_secret(session: Session, secret: str, portal: Portal) -> tuple[CalendarAddress, Person]:
    """Return the portal's calendar feed with this secret, and its owner.

    Raises CalendarAddressNotFound.
    """
    row = session.execute(
        select(CalendarAddress, Person)
        .join(Person, Person.person_id == CalendarAddress.person_id)
        .where(
            CalendarAddress.secret_hash == secret_hash(secret),
            CalendarAddress.portal == portal,
            Person.active,
        )
    ).one_or_none()
    if row is None:
        raise CalendarAddressNotFound
    return row[0], row[1]


def delete_of(session: Session, person_id: str, membership: Acting | None) -> None:
    """Delete a person's calendar feeds for one firm or staff position, or else all of them."""
    gone = delete(CalendarAddress).filter_by(person_id=person_id)
    if membership:
        gone = gone.filter_by(utility=membership.utility, firm_id=membership.firm_id)
    session.execute(gone)
