"""Landing pages for links emailed to firms. They need a click, as mail scanners open links."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Any

from fastapi import Depends, Query, Request, Response

from gateway.platform.session import Caller, Public
from gateway.ui.forms import FAILURES, PostedForm, problem_for, read_form, submit
from gateway.ui.page import page
from gateway.ui.routes import contractor_pages
from services.chassis.messages import Command
from services.identity.contract.operations.firm_profile import ConfirmFirm, ProveAddress
from services.identity.contract.types.firm_profile import ProvenAddress

router = contractor_pages()


@dataclass(frozen=True)
class Link:
    """The query parameters of an emailed link. Opening the link changes nothing."""

    foretak: Annotated[str, Query(max_length=100)] = ""
    verk: Annotated[str, Query(max_length=40)] = ""
    formal: Annotated[str, Query(max_length=20)] = ""
    token: Annotated[str, Query(max_length=200)] = ""

    @classmethod
    def of(cls, form: PostedForm) -> Link:
        """Read the link's parameters from the posted form."""
        return cls(*(form.text(name) for name in ("foretak", "verk", "formal", "token")))

    def values(self) -> dict[str, Any]:
        """Return the link's parameters as service request fields."""
        return {"firm_id": self.foretak, "utility": self.verk, "token": self.token}


@router.get("/foretak/epost")
async def show_address(
    request: Request, caller: Public, link: Annotated[Link, Depends()]
) -> Response:
    """Ask the recipient to confirm the firm's new email address."""
    return await _page(request, caller, "address", link)


@router.post("/foretak/epost")
async def prove_address(request: Request, caller: Public) -> Response:
    """Verify the firm's new email address and start using it."""
    purpose = (await read_form(request)).text("formal")
    return await _follow(request, caller, "address", ProveAddress, purpose=purpose)


@router.get("/foretak/bekreft")
async def show_confirmation(
    request: Request, caller: Public, link: Annotated[Link, Depends()]
) -> Response:
    """Ask the recipient to confirm that the firm's details are still correct."""
    return await _page(request, caller, "confirmation", link)


@router.post("/foretak/bekreft")
async def confirm_firm(request: Request, caller: Public) -> Response:
    """Confirm the firm's details for another year."""
    return await _follow(request, caller, "confirmation", ConfirmFirm)


async def _follow(
    request: Request,
    caller: Caller,
    what: str,
    operation: type[Command[ProvenAddress]],
    **values: str,
) -> Response:
    """Perform the emailed link's operation and show the outcome."""
    link = Link.of(await read_form(request))
    try:
        proven = await submit(request, caller, operation, **link.values(), **values)
    except FAILURES as failure:
        return await _page(request, caller, what, link, problem=problem_for(caller, failure))
    return await _page(request, caller, what, link, proven=proven)


async def _page(
    request: Request, caller: Caller, what: str, link: Link, **outcome: Any
) -> Response:
    values = {"what": what, "link": link, "proven": None, **outcome}
    return await page(request, caller, "contractor/firm_link.html", **values)
