"""What a person holds in a firm or on the staff, which each service lists before a removal."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages.access import firm, staff
from services.chassis.messages.refusal import RoleMissing
from services.chassis.messages.wire import Actor, Message, Query

HoldingKind = Literal[
    "case",
    "order",
    "sign_up",
    "zone",
    "absence",
    "shift",
    "incident",
    "invitation",
    "address_change",
    "firm_address",
    "api_key",
    "webhook",
    "screen",
    "membership",
    "foreign_membership",
]
"""A `membership` is of the same firm at another utility. It is foreign if the caller is not the
firm's administrator there.
"""


class Holding(Message):
    kind: HoldingKind
    id: str
    label: str


class Holdings(Message):
    items: list[Holding]


class ListHoldingsRequest(Query[Holdings]):
    """List what a user of a firm holds or, without `firm_id`, a member of staff."""

    access = firm("firm_admin") | staff("administrator", "firm_registrar")

    person_id: str
    firm_id: str = ""

    def firm_for(self, actor: Actor) -> str:
        """Return the firm that the actor asks about, or "" for the staff. Raises RoleMissing."""
        if actor.audience == "contractor":
            return actor.firm_id
        if not self.firm_id and not actor.has("administrator"):
            raise RoleMissing
        return self.firm_id
