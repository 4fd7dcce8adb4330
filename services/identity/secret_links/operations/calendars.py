"""RPC operations for secret calendar feed URLs."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import ids
from services.chassis.db import restores
from services.chassis.db.work import Work
from services.chassis.messages import Nothing, RoleMissing
from services.identity.contract.errors import CalendarAddressNotFound
from services.identity.contract.operations.calendars import (
    CheckCalendarAddress,
    DropCalendarAddress,
    ListCalendarAddresses,
    MakeCalendarAddress,
)
from services.identity.contract.types.calendars import (
    CalendarAddresses,
    CalendarReader,
    NewCalendarAddress,
)
from services.identity.people import actors
from services.identity.store import calendars, people

LAST_FETCHED_INTERVAL = timedelta(hours=1)
"""Minimum interval between updates of a feed's last-fetched time."""


def make_calendar_address(request: MakeCalendarAddress, work: Work) -> NewCalendarAddress:
    """Create a calendar feed URL. The secret is returned once; only its hash is stored.

    Raises RoleMissing if the caller has no role.
    """
    if not work.actor.roles:
        raise RoleMissing
    secret = ids.secret()
    by_firm = work.actor.audience == "contractor"
    address = calendars.replace(work, zone="" if by_firm else request.zone, secret=secret)
    work.record("calendar_address_made", chain=_chain(work), facts={"zone": address.zone})
    return NewCalendarAddress(**dict(address.view()), secret=secret)


def list_calendar_addresses(_request: ListCalendarAddresses, work: Work) -> CalendarAddresses:
    return CalendarAddresses(items=[each.view() for each in calendars.list_own(work)])


def drop_calendar_address(request: DropCalendarAddress, work: Work) -> Nothing:
    own = (each for each in calendars.list_own(work) if each.address_id == request.address_id)
    address = next(own, None)
    if address is None:
        raise CalendarAddressNotFound
    work.session.delete(address)
    work.record("calendar_address_dropped", chain=_chain(work), facts={"zone": address.zone})
    return Nothing()


def check_calendar_address(request: CheckCalendarAddress, work: Work) -> CalendarReader:
    """Authenticate a calendar feed URL and return a token with its owner's current roles.

    Fetching a feed does not count as account activity, so it does not prevent deactivation. Raises
    CalendarAddressNotFound, also if the owner has lost access.
    """
    address, person = calendars.get_by_secret(work.session, request.secret, request.portal)
    restores.ensure_not_paused(work.session, address.utility)
    if address.portal == "contractor":
        firms = people.firms_of(work.session, person.person_id)
        actor = actors.contractor(work, person, firms, address)
    else:
        actor = actors.operator(
            person, people.positions_of(work.session, person.person_id), address
        )
    if not actor.roles:
        raise CalendarAddressNotFound
    if address.fetched_at is None or work.now - address.fetched_at >= LAST_FETCHED_INTERVAL:
        address.fetched_at = work.now
    return CalendarReader(token=actors.signer().sign(actor), actor=actor, zone=address.zone)


def _chain(work: Work) -> str:
    return f"person:{work.actor.user_id}"
