"""Client for Kartverket's address API (api.kartverket.no/adresser/v1).

`sok` and `punktsok` return `{"metadata": {...}, "adresser": [...]}`; see the fake in
deploy/sandbox/addresses.py. No personal data is sent other than the search terms.
"""

from __future__ import annotations

import asyncio
from contextlib import suppress
from email.utils import parsedate_to_datetime
from typing import Any

import requests
from anyio import CapacityLimiter, to_thread
from pydantic import ValidationError

from gateway.platform.addresses.models import UNAVAILABLE, AddressAnswer, AddressHit, AddressQuery
from services.chassis import clock
from services.chassis.http_client import pause_after
from services.chassis.logging import logger
from services.chassis.norway import Property
from services.chassis.norway.places import CadastralNumber, StreetAddress, parse

log = logger(__name__)
MAX_CONCURRENT = 8
PAUSE_SECONDS = 10.0
MAX_HITS = 10
COMMON_PARAMETERS = {"treffPerSide": MAX_HITS, "utkoordsys": 4258}
"""EPSG 4258 is the system in which the portal stores points."""
_FAILURES = (
    requests.RequestException,
    TimeoutError,
    ValueError,
    KeyError,
    TypeError,
    AttributeError,
)


class Kartverket:
    """Address API client, one per process. After a failure it pauses for 10 s or `Retry-After`."""

    def __init__(self, url: str, seconds: float) -> None:
        self._url = url.rstrip("/")
        self._seconds = seconds
        self._limiter: CapacityLimiter | None = None
        self._paused_until = float("-inf")

    async def find(self, query: AddressQuery) -> AddressAnswer:
        """Return the hits, or `UNAVAILABLE` if there is no answer in time. Never raises."""
        typed = parse(query.q)
        search = _search(query, typed)
        if search is None:
            return AddressAnswer(source="kartverket")
        if clock.monotonic() < self._paused_until:
            return UNAVAILABLE
        section = typed.snr if isinstance(typed, CadastralNumber) else 0
        try:
            async with asyncio.timeout(self._seconds):
                return _answer(await self._get(*search), section)
        except _FAILURES as problem:
            if not _is_bad_request(problem):
                self._paused_until = clock.monotonic() + pause_after(problem, PAUSE_SECONDS)
            log.warning("addresses_unavailable", problem=type(problem).__name__)
            return UNAVAILABLE

    async def clock_skew(self) -> float | None:
        """Return this machine's clock skew against Kartverket in seconds; None if it is
        unreachable.
        """
        try:
            async with asyncio.timeout(self._seconds):
                return await to_thread.run_sync(self._compare_clocks, abandon_on_cancel=True)
        except _FAILURES:
            return None

    def _compare_clocks(self) -> float:
        answer = requests.get(self._url, timeout=self._seconds, allow_redirects=False)
        return abs((parsedate_to_datetime(answer.headers["Date"]) - clock.now()).total_seconds())

    async def _get(self, path: str, parameters: dict[str, Any]) -> dict[str, Any]:
        self._limiter = self._limiter or CapacityLimiter(MAX_CONCURRENT)

        def get() -> dict[str, Any]:
            answer = requests.get(
                f"{self._url}/{path}",
                params=parameters | COMMON_PARAMETERS,
                headers={"Accept": "application/json"},
                timeout=(self._seconds / 3, self._seconds * 2 / 3),
                allow_redirects=False,
            )
            answer.raise_for_status()
            found: dict[str, Any] = answer.json()
            return found

        return await to_thread.run_sync(get, abandon_on_cancel=True, limiter=self._limiter)


def _is_bad_request(problem: Exception) -> bool:
    """Return whether the error is a 400, which means a bad search and not an outage."""
    response = problem.response if isinstance(problem, requests.HTTPError) else None
    return response is not None and response.status_code == requests.codes.bad_request


def _search(
    query: AddressQuery, typed: CadastralNumber | StreetAddress | None
) -> tuple[str, dict[str, Any]] | None:
    """Return the path and parameters; None if the query has nothing to search for.

    The house number and letter are sent as filters, because `sok` would also match a number with
    the cadastral numbers. `requests` omits parameters that are None.
    """
    if isinstance(typed, StreetAddress) and (typed.terms or typed.number):
        house = {"nummer": typed.number, "bokstav": typed.letter.upper() or None}
        return "sok", {"sok": typed.terms or None, "kommunenummer": query.kommunenr, **house}
    if isinstance(typed, CadastralNumber):
        plot = {
            "gardsnummer": typed.gnr,
            "bruksnummer": typed.bnr,
            "festenummer": typed.fnr or None,
        }
        return "sok", {"kommunenummer": typed.kommunenr or query.kommunenr, **plot}
    if query.lat is not None and query.lon is not None:
        return "punktsok", {"lat": query.lat, "lon": query.lon, "radius": query.radius}
    numbers = {"kommunenummer": query.kommunenr, "gardsnummer": query.gnr, "bruksnummer": query.bnr}
    return None if None in numbers.values() else ("sok", numbers)


def _answer(found: dict[str, Any], section: int) -> AddressAnswer:
    """Parse the API's response, skipping addresses with an incomplete cadastral number.

    The register has no section numbers, so each hit gets the typed `section`.
    """
    hits = []
    for address in found["adresser"]:
        with suppress(ValidationError, KeyError):
            hits.append(_hit(address, section))
    total = found["metadata"]["totaltAntallTreff"]
    return AddressAnswer(source="kartverket", items=hits, total=total)


def _hit(address: dict[str, Any], section: int) -> AddressHit:
    point = address.get("representasjonspunkt") or {}
    return AddressHit(
        address=address["adressetekst"],
        postcode=address["postnummer"] or "",
        town=address["poststed"] or "",
        municipality=address["kommunenavn"] or "",
        property=Property(
            kommunenr=address["kommunenummer"],
            gnr=address["gardsnummer"],
            bnr=address["bruksnummer"],
            fnr=address["festenummer"] or 0,
            snr=section,
            address=address["adressetekst"],
        ),
        lat=point.get("lat"),
        lon=point.get("lon"),
        metres=address.get("meterDistanseTilPunkt"),
    )
