"""Types for calendar feed URLs, which calendar apps fetch without logging in."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Actor, Message


class CalendarAddressView(Message):
    """A calendar feed URL without its secret."""

    address_id: str
    zone: str
    """Zone of a staff calendar; empty for all zones and for a firm's calendar."""
    made_at: datetime
    fetched_at: datetime | None
    """When a calendar app last fetched the feed, accurate to an hour."""


class CalendarAddresses(Message):
    """The caller's calendar feed URLs for the current firm or utility, ordered by zone."""

    items: list[CalendarAddressView]


class NewCalendarAddress(CalendarAddressView):
    """A newly created calendar feed URL. `secret` is returned only this once."""

    secret: str


class CalendarReader(Message):
    """The authenticated owner of a calendar feed.

    `token` is a service token, for the gateway only.
    """

    token: str
    actor: Actor
    zone: str
