"""Requests for calendar feed URLs, which calendar apps fetch without logging in."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import PUBLIC, Command, Nothing, Query, firm, staff
from services.identity.contract.types.calendars import (
    CalendarAddresses,
    CalendarReader,
    NewCalendarAddress,
)
from services.identity.contract.types.enums import Portal, SecretText


class MakeCalendarAddress(Command[NewCalendarAddress]):
    """Create a secret calendar feed URL for the caller's firm or for a zone.

    Revokes the caller's previous URL for the same calendar.
    """

    access = firm() | staff()
    step_up = "any_factor"
    secret_reply: ClassVar[bool] = True
    zone: Annotated[str, Field(max_length=40, pattern=r"^[a-z0-9-]*$")] = ""
    """Zone to show, for staff; empty means all zones."""


class ListCalendarAddresses(Query[CalendarAddresses]):
    """List the caller's calendar feed URLs for the current firm or utility."""

    access = firm() | staff()


class DropCalendarAddress(Command[Nothing]):
    """Revoke a calendar feed URL immediately. Raises CalendarAddressNotFound."""

    access = firm() | staff()

    address_id: str


class CheckCalendarAddress(Query[CalendarReader]):
    """Authenticate a calendar feed URL by its secret (public). Raises CalendarAddressNotFound."""

    access = PUBLIC

    secret: SecretText
    portal: Portal
