"""Address search for a utility's forms, in which its own municipalities come first."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from fastapi import Request
from pydantic import ValidationError

from gateway.platform.addresses.kartverket import MAX_HITS, Kartverket
from gateway.platform.addresses.models import UNAVAILABLE, AddressAnswer, AddressHit, AddressQuery
from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.cases.contract.operations.zones import GetServiceArea
from services.cases.contract.types.zones import ServiceArea
from services.chassis.norway import Property
from services.chassis.norway.places import (
    CadastralNumber,
    StreetAddress,
    parse,
    parse_street,
    with_flat,
)

Typed = CadastralNumber | StreetAddress | None


async def find_local(request: Request, caller: Caller, query: AddressQuery) -> AddressAnswer:
    """Search the utility's municipalities, and the whole country if they have no match.

    Sets `served` on each hit, and `exact`. A cadastral number without an address is returned as a
    hit with an empty address, even while Kartverket is unavailable. Never raises.
    """
    register, typed = gateway_of(request).addresses, parse(query.q)
    served = (await _service_area(caller, [])).municipalities
    is_placed = typed is None or (isinstance(typed, CadastralNumber) and typed.kommunenr)
    answer = await _search(register, query, [] if is_placed else served)
    if isinstance(typed, CadastralNumber) and not answer.items:
        answer = answer.model_copy(update={"items": _without_address(typed, served)})
    elif served and not is_placed and answer.source == "kartverket" and not answer.items:
        answer = await register.find(query)
    hits = await _mark_unserved(caller, answer.items, served)
    exact = [hit for hit in hits if _is_exact(typed, hit)]
    hits = [*exact, *(hit for hit in hits if hit not in exact)]
    is_only = len(exact) == 1 and answer.total <= len(hits)
    flat = typed.flat if isinstance(typed, StreetAddress) else ""
    items = [_in_flat(hit, flat) for hit in hits[:MAX_HITS]]
    return answer.model_copy(update={"items": items, "exact": is_only})


def _in_flat(hit: AddressHit, flat: str) -> AddressHit:
    """Add the flat that was typed, which the register's address does not have."""
    address = {"address": with_flat(hit.address, flat)}
    return hit.model_copy(update={**address, "property": hit.property.model_copy(update=address)})


async def _service_area(caller: Caller, places: list[Property]) -> ServiceArea:
    """Return the service area; an unlimited one if the cases service is unavailable."""
    request = GetServiceArea(properties=places, utility=caller.utility)
    area = await or_none(caller.call(request), within=MAX_WAIT * 2)
    return area or ServiceArea()


async def _search(register: Kartverket, query: AddressQuery, within: list[str]) -> AddressAnswer:
    """Search each municipality separately, since Kartverket's filter takes only one."""
    if not within:
        return await register.find(query)
    queries = (query.model_copy(update={"kommunenr": each}) for each in within)
    answers = await asyncio.gather(*map(register.find, queries))
    if UNAVAILABLE in answers:
        return UNAVAILABLE
    hits = [hit for answer in answers for hit in answer.items]
    return AddressAnswer(source="kartverket", items=hits, total=sum(each.total for each in answers))


def _without_address(typed: CadastralNumber, served: list[str]) -> list[AddressHit]:
    """Return the typed number as one hit for each municipality that it may be in."""
    hits = []
    for kommunenr in [typed.kommunenr] if typed.kommunenr else served:
        with suppress(ValidationError):
            place = Property.model_validate(vars(typed) | {"kommunenr": kommunenr})
            hits.append(
                AddressHit(address="", postcode="", town="", municipality="", property=place)
            )
    return hits


async def _mark_unserved(
    caller: Caller, hits: list[AddressHit], served: list[str]
) -> list[AddressHit]:
    """Set `served`. The cases service decides, as a zone's outline may cross a municipal border."""
    if not served or all(hit.property.kommunenr in served for hit in hits):
        return hits
    places = [hit.property.model_copy(update={"lat": hit.lat, "lon": hit.lon}) for hit in hits]
    outside = (await _service_area(caller, places)).outside
    return [
        hit.model_copy(update={"served": place not in outside})
        for hit, place in zip(hits, places, strict=True)
    ]


def _is_exact(typed: Typed, hit: AddressHit) -> bool:
    if not hit.address or typed is None:
        return False
    if isinstance(typed, CadastralNumber):
        return typed.fnr == hit.property.fnr
    return typed.is_same_house(parse_street(hit.address))
