"""Requests for wall displays, which show the duty centre's board without a login."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import PUBLIC, Command, Nothing, OneLine, Query, staff
from services.identity.contract.types.enums import SecretText
from services.identity.contract.types.screens import NewScreen, ScreenReader, Screens


class MakeScreen(Command[NewScreen]):
    """Authorise a wall display until it is revoked."""

    access = staff("duty_officer", "administrator")
    step_up = "any_factor"
    secret_reply: ClassVar[bool] = True
    name: Annotated[str, Field(min_length=2, max_length=60), OneLine]


class ListScreens(Query[Screens]):
    """List the utility's wall displays."""

    access = staff("duty_officer", "administrator")


class EndScreen(Command[Nothing]):
    """Revoke a wall display, which then receives no updates. Raises ScreenNotFound."""

    access = staff("duty_officer", "administrator")

    screen_id: str


class CheckScreen(Query[ScreenReader]):
    """Authenticate a wall display by its secret (public). Raises ScreenNotFound."""

    access = PUBLIC

    secret: SecretText
    utility: str
