"""The property search and the property page, in both portals."""

from __future__ import annotations

import asyncio
import re

from fastapi import Request, Response

from gateway.features.addresses.search import find_local
from gateway.features.properties.overview import KEY_PATTERN, read_property
from gateway.platform.addresses.models import AddressAnswer, AddressQuery
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, SignedIn
from gateway.ui.page import page, redirect
from gateway.ui.routes import shared_pages
from services.cases.contract.operations.meters import ListPropertyMeters
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.contract.operations.zones import GetServiceArea
from services.chassis.norway import Property
from services.chassis.norway.places import (
    CadastralNumber,
    StreetAddress,
    parse,
    parse_street,
)

router = shared_pages()
KEY = re.compile(KEY_PATTERN)
LONGEST_QUERY = 100
MAX_SEARCHED = 8
"""How many cases are read to find the property at an address."""


@router.get("/eiendommer")
async def find_property(request: Request, caller: SignedIn, q: str = "") -> Response:
    """Open the property that a gnr/bnr or an address names, or list the candidates."""
    text = " ".join("".join(each if each.isprintable() else " " for each in q).split())
    typed = parse(text[:LONGEST_QUERY])
    if KEY.fullmatch(text):
        return redirect(f"/eiendommer/{text}")
    found: dict[str, str] = {}
    is_only, fault = False, "unreadable" if text else ""
    if isinstance(typed, CadastralNumber):
        found = await _by_number(caller, typed)
        is_only = len(found) == 1
        fault = "no_municipality" if typed.gnr and typed.bnr else "unreadable"
    elif typed:
        answer = await find_local(request, caller, AddressQuery(q=text[:LONGEST_QUERY], local=True))
        known = {} if answer.exact else await _from_cases(caller, typed, text[:LONGEST_QUERY])
        found = known or _by_address(answer)
        is_only = answer.exact or len(known) == 1
        fault = "register_unavailable" if answer.source == "unavailable" else "no_address"
    if found and is_only:
        return redirect(f"/eiendommer/{next(iter(found))}")
    return await page(
        request, caller, "shared/find_property.html", q=q, found=found, fault="" if found else fault
    )


@router.get("/eiendommer/{key}")
async def show_property(request: Request, caller: SignedIn, key: str) -> Response:
    """Show everything on a property that the caller may see."""
    if not KEY.fullmatch(key):
        raise PageNotFound
    view = await read_property(request, caller, key)
    found = None
    if caller.actor.audience == "operator":
        plot = view.model_dump(include={"kommunenr", "gnr", "bnr"})
        wanted = ListPropertyMeters(**plot, addresses=view.addresses[:100])
        found = await or_none(caller.call(wanted))
    meters = found.items if found else []
    return await page(request, caller, "shared/property.html", view=view, registered=meters)


async def _by_number(caller: Caller, typed: CadastralNumber) -> dict[str, str]:
    """Return the number's key in each municipality that it may be in, without an address."""
    within = [typed.kommunenr] if typed.kommunenr else await _municipalities(caller)
    keys = (f"{kommunenr}-{typed.gnr}-{typed.bnr}" for kommunenr in within)
    return {key: "" for key in keys if KEY.fullmatch(key)}


async def _municipalities(caller: Caller) -> list[str]:
    return (await caller.call(GetServiceArea())).municipalities


async def _from_cases(caller: Caller, typed: StreetAddress, text: str) -> dict[str, str]:
    """Return the properties that the caller's cases have at an address.

    This finds an address that Kartverket does not have yet, and works while it is unavailable.
    """
    if typed.number is None:
        return {}
    rows = (await caller.call(ListCases(q=text.partition(",")[0], limit=MAX_SEARCHED))).items
    there = [row for row in rows if typed.is_same_house(parse_street(row.place))]
    cases = await asyncio.gather(*(caller.call(GetCase(case_id=row.case_id)) for row in there))
    return {
        _key_of(place): place.address
        for case in cases
        for place in case.properties
        if typed.is_same_house(parse_street(place.address))
    }


def _key_of(place: Property) -> str:
    return f"{place.kommunenr}-{place.gnr}-{place.bnr}"


def _by_address(answer: AddressAnswer) -> dict[str, str]:
    """Map the key of each property among the hits to its first address."""
    found: dict[str, str] = {}
    for hit in answer.items:
        found.setdefault(_key_of(hit.property), ", ".join(filter(None, (hit.address, hit.town))))
    return found
