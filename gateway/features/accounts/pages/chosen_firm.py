"""The firm preselected in a login link: shown at login, or offered to a signed-in user."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from gateway.ui.page import page, redirect
from services.identity.contract.operations.firms import NameFirm
from services.identity.contract.operations.people import GetMe


@dataclass(frozen=True)
class FirmPreselection:
    """The unverified firm and utility named in a login URL or form."""

    firm: Annotated[str, Query(max_length=100)] = ""
    utility: Annotated[str, Query(max_length=40)] = ""

    @classmethod
    def of(cls, form: PostedForm) -> FirmPreselection:
        """Read the preselected firm and utility from the login form."""
        return cls(firm=form.text("firm")[:100], utility=form.text("utility")[:40])


@dataclass(frozen=True)
class ChosenFirm:
    """A preselected firm at a utility, with its public name."""

    firm_id: str
    utility: str
    name: str


async def chosen_firm(caller: Caller, came_for: FirmPreselection) -> ChosenFirm | None:
    """Look up the preselected firm. Return None if none was given or it does not exist."""
    if not came_for.firm or caller.portal != "contractor":
        return None
    at = came_for.utility or caller.default_utility
    found = await or_none(caller.call(NameFirm(firm_id=came_for.firm, utility=at)))
    return ChosenFirm(came_for.firm, at, found.name) if found else None


async def offer_switch(request: Request, caller: Caller, chosen: ChosenFirm) -> Response:
    """Offer to switch to the preselected firm, or redirect to its cases if already active."""
    if (caller.actor.firm_id, caller.actor.utility) == (chosen.firm_id, chosen.utility):
        return redirect("/saker")
    me = await caller.call(GetMe())
    places = {(firm.firm_id, firm.utility) for firm in me.firms}
    may = (chosen.firm_id, chosen.utility) in places
    return await page(request, caller, "shared/switch_firm.html", chosen=chosen, may_switch=may)
