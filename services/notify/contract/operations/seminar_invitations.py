"""Requests for seminar invitations and for opting out of them."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Command, Nothing, Query
from services.notify.contract.types.seminars import SeminarMail, SeminarView


class InviteToSeminar(Command[SeminarView]):
    """E-mail an invitation to each eligible approved firm that has not been invited yet.

    Raises RoleMissing, SeminarNotFound, SignUpClosed.
    """

    slug: str


class GetSeminarMail(Query[SeminarMail]):
    """Get whether the caller's firm receives the utility's seminar invitations."""


class ChooseSeminarMail(Command[SeminarMail]):
    """Opt the caller's firm in to or out of seminar invitations. Raises RoleMissing."""

    wanted: bool


class EndSeminarMail(Command[Nothing]):
    """Unsubscribe a firm from seminar invitations (public; authorised by the link's token).

    Raises InvitationLinkUnknown.
    """

    secret: Annotated[str, Field(max_length=200)]
