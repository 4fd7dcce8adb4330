"""A simulator of the parts of Kartverket's address API that the portal uses.

It imitates api.kartverket.no/adresser/v1. Parameters, fields and errors follow the service's source
(kartverket/matrikkel-adressesok): `sok` searches by text or cadastral number and `punktsok` by
distance. An unknown parameter gives 400, as does a search that is empty once its operators are
removed.
"""

import re
import unicodedata
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, HTTPException, Request
from fastapi.responses import JSONResponse, Response

from .address_book import Address, distance, load
from .world import TheWorld

PREFIX = "/adresser/v1"
MAX_PAGE_SIZE, MAX_DEPTH = 1000, 10_000
NUMBERS = ("nummer", "gardsnummer", "bruksnummer", "festenummer", "adressekode")
WORDS = ("adressenavn", "adressetekst", "bokstav", "kommunenummer", "postnummer", "poststed")
OPERATORS = re.compile(r'[\\/:!(){}\[\]^?+"~-]|&&|\|\|')
"""Search operators, which the API strips from the `sok` parameter."""
PAGE = ("treffPerSide", "side", "utkoordsys", "asciiKompatibel", "filtrer")
SEARCHED = (
    "adressetekst",
    "postnummer",
    "poststed",
    "kommunenavn",
    "kommunenummer",
)
RETRY_AFTER = "1"


async def _apply_fault(world: TheWorld) -> None:
    """Fail or delay the request if a fault is injected for the address API."""
    fault = world.fault_for("addresses")
    match fault.mode if fault is not None else None:
        case "429":
            raise HTTPException(429, "Too Many Requests", {"Retry-After": RETRY_AFTER})
        case "500":
            raise HTTPException(500, "Internal Server Error")
        case "hang" if fault is not None:
            await fault.hold()
            raise HTTPException(503, "Service Unavailable")


def routes(addresses: list[Address] | None = None) -> APIRouter:
    """Return a router with the text search and the point search."""
    known = load() if addresses is None else addresses
    router = APIRouter(
        prefix=PREFIX, dependencies=[Depends(_apply_fault)], tags=["Kartverket adresser"]
    )

    @router.get("/sok")
    async def search(query: Annotated[Query, Depends()]) -> Response:
        unknown = query.others("sok", "fuzzy", "sokemodus", *NUMBERS, *WORDS)
        if unknown or not query.numbers_fit(*NUMBERS):
            return _bad(unknown or "number")
        if query.is_empty():
            return JSONResponse({"message": "Ingen søkeparametere oppgitt."}, 400)
        hits = [each for each in known if query.names(each) and query.has_words(each)]
        return query.page(hits)

    @router.get("/punktsok")
    async def near(query: Annotated[Query, Depends()]) -> Response:
        unknown = query.others("lat", "lon", "radius", "koordsys")
        around = query.around()
        if unknown or around is None:
            return _bad(unknown or "lat, lon, radius")
        lat, lon, radius = around
        measured = [
            {**each, "meterDistanseTilPunkt": round(metres, 2)}
            for each in known
            if (metres := distance(each, lat, lon)) <= radius
        ]
        return query.page(sorted(measured, key=lambda each: each["meterDistanseTilPunkt"]))

    return router


class Query:
    """The query parameters of an address search."""

    def __init__(self, request: Request) -> None:
        self._given = dict(request.query_params)

    def others(self, *known: str) -> str:
        """Return the first unknown parameter, or an empty string."""
        return next((name for name in self._given if name not in {*known, *PAGE}), "")

    def numbers_fit(self, *names: str) -> bool:
        """Return whether these parameters and the paging parameters are decimal numbers."""
        requested = [*names, "treffPerSide", "side"]
        return all(self._given[name].isdecimal() for name in requested if name in self._given)

    def is_empty(self) -> bool:
        """Return whether neither a word nor a field is searched for."""
        return not self._words() and not self._given.keys() & {*NUMBERS, *WORDS}

    def _words(self) -> list[str]:
        return OPERATORS.sub(" ", _plain(self._given.get("sok", ""))).split()

    def around(self) -> tuple[float, float, float] | None:
        """Return latitude, longitude and radius in metres, or None if any is missing or invalid."""
        try:
            lat, lon, radius = (float(self._given[name]) for name in ("lat", "lon", "radius"))
        except KeyError, ValueError:
            return None
        return (lat, lon, radius) if self.numbers_fit("radius") else None

    def names(self, address: Address) -> bool:
        """Return whether the address matches every field filter."""
        return all(
            _plain(str(address[name])) == _plain(self._given[name])
            for name in (*NUMBERS, *WORDS)
            if name in self._given
        )

    def has_words(self, address: Address) -> bool:
        """Return whether the address contains every word of `sok`. A final `*` is a wildcard."""
        searched = _plain(" ".join(str(address[name]) for name in SEARCHED))
        there = OPERATORS.sub(" ", searched).replace(",", " ").split()
        return all(
            any(
                each.startswith(word[:-1]) if word.endswith("*") else each == word for each in there
            )
            for word in " ".join(self._words()).replace(",", " ").split()
        )

    def page(self, hits: list[Address]) -> Response:
        """Return one page of results with its metadata, or 400 if the paging limits are
        exceeded.
        """
        size, side = int(self._given.get("treffPerSide", 10)), int(self._given.get("side", 0))
        if not 1 <= size <= MAX_PAGE_SIZE or size * (side + 1) > MAX_DEPTH:
            return _bad("treffPerSide")
        start = side * size
        metadata: dict[str, Any] = {
            "treffPerSide": size,
            "side": side,
            "totaltAntallTreff": len(hits),
            "sokeStreng": urlencode(self._given),
            "asciiKompatibel": True,
            "viserFra": start,
            "viserTil": start + size,
        }
        return JSONResponse({"metadata": metadata, "adresser": hits[start : start + size]})


def _bad(what: str) -> Response:
    return JSONResponse({"message": {what: ["Unknown field or invalid value."]}}, 400)


def _plain(text: str) -> str:
    """Normalise text (NFC, case-folded) for comparison, as the API does."""
    return unicodedata.normalize("NFC", text).casefold()
