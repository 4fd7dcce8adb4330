"""Requests for the work near a position."""

from __future__ import annotations

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.sites import WorkNearby
from services.chassis.messages import Query, staff
from services.chassis.norway import Latitude, Longitude


class ListWorkNearby(Query[WorkNearby]):
    """List the open trenches, today's shut-offs and recent surveys near a position; staff only."""

    access = staff(*STAFF_READERS)

    lat: Latitude
    lon: Longitude
