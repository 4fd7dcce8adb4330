"""Addresses at which calendar programs read what waits."""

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


def secret_hash(secret: str) -> str:
    """What is kept of an address."""
    return keyed_hash("calendar", secret)


def list_own(work: Work) -> Sequence[CalendarAddress]:
    """The caller's, where they act now; by zone."""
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
    """The caller's address for a calendar: the only one they have for it from now on."""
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
    """The address and whose it is, on that portal. Raises CalendarAddressNotFound."""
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


def end_at(session: Session, person_id: str, utility: str, firm_id: str) -> None:
    """Somebody has left the firm, or the utility when none is named."""
    session.execute(
        delete(CalendarAddress).where(
            CalendarAddress.person_id == person_id,
            CalendarAddress.utility == utility,
            CalendarAddress.firm_id == firm_id,
        )
    )
