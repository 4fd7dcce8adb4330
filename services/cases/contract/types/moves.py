"""Base classes of the commands that perform lifecycle actions ("moves") on cases and orders."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import AwareDatetime, Field

from services.cases.contract.types.case import CaseView
from services.cases.contract.types.objections import ObjectionIds
from services.cases.contract.types.orders import OrderView
from services.cases.contract.types.registration import Registration
from services.chassis.messages import DEPRECATED, Command, Message, Versioned, firm, staff
from services.chassis.messages.access import AccessPolicy


class Move(Command[CaseView], Versioned):
    """Base class of lifecycle actions on a case.

    Each has an API route and a form on the case page.
    """

    action: ClassVar[str]
    """Name of the action in its URL, on its button and, if it changes the case, in the
    lifecycle.
    """

    case_id: str


class FirmMove(Move):
    """Base class of case actions performed by a firm."""

    access = firm(scope="cases:write")


class ApplicantRequest(Message):
    """Base class of what an applicant can send, and staff can register on their behalf."""

    access: ClassVar[AccessPolicy] = firm(scope="cases:write") | staff("caseworker", "approver")

    case_id: str
    registered: Registration | None = None
    """Required from staff, and not accepted from a firm."""


class OrderAction(Command[OrderView], Versioned):
    """Base class of actions on a work order. Each has its own API route."""

    access = staff()
    action: ClassVar[str]
    by_firm: ClassVar[bool] = False
    """Deprecated: `access` says who performs the action."""

    order_id: str
    seen: Annotated[int | None, DEPRECATED] = Field(default=None, ge=0)
    """The length of the order's log. Raises OrderMoved if the order was rescheduled since."""


class StaffMove(Move):
    """Base class of case actions performed by utility staff."""

    access = staff()


class Judgement(StaffMove):
    """Base class of the staff actions that had `seen` in earlier releases."""

    seen: Annotated[AwareDatetime | None, DEPRECATED] = None
    """The case's `updated_at`. Raises CaseChanged after a firm's news or another proposal."""


class ConfirmsObjections(StaffMove):
    """Base class of staff actions that need a confirmation if the case has `objections`."""

    confirmed_objections: ObjectionIds | None = None
    """The `objection_id` of each objection that the user has confirmed without being asked."""
