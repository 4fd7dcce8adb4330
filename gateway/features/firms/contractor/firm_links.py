"""Links e-mailed to firms: a button does it, since mail scanners open links too."""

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
    """What stands in the address; nothing is done by opening it."""

    foretak: Annotated[str, Query(max_length=100)] = ""
    verk: Annotated[str, Query(max_length=40)] = ""
    formal: Annotated[str, Query(max_length=20)] = ""
    token: Annotated[str, Query(max_length=200)] = ""

    @classmethod
    def of(cls, form: PostedForm) -> Link:
        """As the form carries it on."""
        return cls(*(form.text(name) for name in ("foretak", "verk", "formal", "token")))

    def values(self) -> dict[str, Any]:
        """As the contract wants it."""
        return {"firm_id": self.foretak, "utility": self.verk, "token": self.token}


@router.get("/foretak/epost")
async def show_address(
    request: Request, caller: Public, link: Annotated[Link, Depends()]
) -> Response:
    """Is this the firm's address?"""
    return await _page(request, caller, "address", link)


@router.post("/foretak/epost")
async def prove_address(request: Request, caller: Public) -> Response:
    """It is used from now on."""
    purpose = (await read_form(request)).text("formal")
    return await _follow(request, caller, "address", ProveAddress, purpose=purpose)


@router.get("/foretak/bekreft")
async def show_confirmation(
    request: Request, caller: Public, link: Annotated[Link, Depends()]
) -> Response:
    """Is all still right?"""
    return await _page(request, caller, "confirmation", link)


@router.post("/foretak/bekreft")
async def confirm_firm(request: Request, caller: Public) -> Response:
    """Good for a year."""
    return await _follow(request, caller, "confirmation", ConfirmFirm)


async def _follow(
    request: Request,
    caller: Caller,
    what: str,
    operation: type[Command[ProvenAddress]],
    **values: str,
) -> Response:
    """Do what the link is for, and say how it went."""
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
