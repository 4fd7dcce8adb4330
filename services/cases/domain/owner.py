"""What a case stores about the owner of its property."""

from __future__ import annotations

from datetime import datetime

from pydantic import BaseModel, ConfigDict, Field

from services.cases.contract.types.owners import OwnerState, OwnerView
from services.chassis.ids import new_id


class Owner(BaseModel):
    """The owner's latest answer, and the recipient of their links."""

    model_config = ConfigDict(frozen=True)

    state: OwnerState = "waiting"
    contact: str = ""
    generation: str = Field(default_factory=new_id)
    """Links of another generation are invalid."""
    answered_at: datetime | None = None
    reason: str = ""
    answers: int = 0

    @property
    def masked_contact(self) -> str:
        """Enough of the contact to recognise it: `•••• 00 77` or `ka•••@example.no`."""
        name, at, domain = self.contact.partition("@")
        return f"{name[:2]}•••@{domain}" if at else name and f"•••• {name[-4:-2]} {name[-2:]}"

    def view(self, *, for_firm: bool) -> OwnerView:
        contact = self.masked_contact if for_firm else self.contact
        return OwnerView(state=self.state, contact=contact, answered_at=self.answered_at)
