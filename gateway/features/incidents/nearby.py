"""The work near an incident. It is optional: no incident page or action waits for it."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import Literal

from fastapi import Request
from pydantic import ValidationError

from gateway.features.addresses.search import find_local
from gateway.platform.addresses.models import AddressQuery
from gateway.platform.last_known import MAX_WAIT
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.operations.sites import ListWorkNearby
from services.cases.contract.types.map import CaseMap, MapFacts, MapFeature, Point
from services.cases.contract.types.sites import SiteContact, SurveyedSite, WorkSite
from services.chassis.messages import Message
from services.identity.contract.operations.firms import GetContact
from services.notify.contract.types.incidents import IncidentView
from services.notify.contract.types.public_notices import Corner

MAX_ADDRESS_LENGTH = 100
MAX_FIRM_LOOKUPS = 5


class IncidentSurroundings(Message):
    """Open trenches, today's shut-offs and recent surveys near an incident, nearest first."""

    state: Literal["found", "no_position", "unavailable"]
    """Only with `found` do empty lists mean that there is nothing nearby."""
    radius: int = 0
    """In metres."""
    sites: list[WorkSite] = []
    surveys: list[SurveyedSite] = []

    def as_map(self) -> CaseMap:
        """Return each site's nearest point as GeoJSON."""
        return CaseMap(
            features=[
                MapFeature(
                    geometry=Point(coordinates=(site.lon, site.lat)),
                    properties=MapFacts(
                        kind="nearby",
                        label=site.case.place,
                        case_id=site.case.case_id,
                        number=site.case.number,
                        type_title=site.case.type_title,
                    ),
                )
                for site in (*self.sites, *self.surveys)
            ]
        )


async def surroundings(
    request: Request, caller: Caller, incident: IncidentView
) -> IncidentSurroundings:
    """Look up the work near an incident, with a short timeout for each service. Never raises."""
    query = await _query(request, caller, incident)
    if query is None:
        return IncidentSurroundings(state="no_position")
    found = await or_none(caller.call(query), within=MAX_WAIT)
    if found is None:
        return IncidentSurroundings(state="unavailable")
    first, rest = found.sites[:MAX_FIRM_LOOKUPS], found.sites[MAX_FIRM_LOOKUPS:]
    sites = [*await asyncio.gather(*(_with_contact(caller, site) for site in first)), *rest]
    return IncidentSurroundings(
        state="found", radius=found.radius, sites=sites, surveys=found.surveys
    )


async def locate(request: Request, caller: Caller, address: str) -> Corner | None:
    """Return an address's position, if the register answers in time with one exact match."""
    if len(address) > MAX_ADDRESS_LENGTH or not any(map(str.isdigit, address)):
        return None
    answer = await or_none(find_local(request, caller, AddressQuery(q=address)), within=MAX_WAIT)
    hit = answer.items[0] if answer and answer.exact else None
    if hit is None or hit.lat is None or hit.lon is None:
        return None
    return Corner(lat=hit.lat, lon=hit.lon)


async def _query(request: Request, caller: Caller, incident: IncidentView) -> ListWorkNearby | None:
    """Use the incident's position, or else that of its address."""
    if incident.lat is not None and incident.lon is not None:
        with suppress(ValidationError):  # a report is accepted with a position outside Norway too
            return ListWorkNearby(lat=incident.lat, lon=incident.lon)
    at = await locate(request, caller, incident.report.place.address)
    return ListWorkNearby(lat=at.lat, lon=at.lon) if at else None


async def _with_contact(caller: Caller, site: WorkSite) -> WorkSite:
    """Add the firm's contact to a site that names no number, if the caller may read it."""
    if site.contacts or not site.firm_id or not caller.actor.has("duty_officer"):
        return site
    wanted = GetContact(firm_id=site.firm_id, person_id=site.contact_person_id)
    contact = await or_none(caller.call(wanted), within=MAX_WAIT)
    if contact is None or not contact.phone:
        return site
    contacts = [SiteContact(name=contact.name, phone=contact.phone)]
    return site.model_copy(update={"contacts": contacts})
