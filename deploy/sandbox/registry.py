"""A simulator of the parts of the business register's API (Enhetsregisteret) in use.

Paths, fields, statuses and limits follow Brønnøysundregistrene's specification (brreg/openAPI,
enhetsregisteret, and data.brreg.no/enhetsregisteret/api/dokumentasjon).
"""

from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, HTTPException, Query, Request
from fastapi.responses import JSONResponse, Response

from .registry_firms import Register, Unit, load
from .world import TheWorld

PREFIX = "/enhetsregisteret/api"
MAX_DEPTH = 10_000
"""The register's paging limit: the largest page * size that it accepts."""
RETRY_AFTER = "1"


async def _apply_fault(world: TheWorld) -> None:
    """Fail or delay the request if a fault is injected for the business register."""
    fault = world.fault_for("registry")
    match fault.mode if fault is not None else None:
        case "429":
            raise HTTPException(429, "Too Many Requests", {"Retry-After": RETRY_AFTER})
        case "500":
            raise HTTPException(500, "Internal Server Error")
        case "hang" if fault is not None:
            await fault.hold()
            raise HTTPException(503, "Service Unavailable")


def routes(register: Register | None = None) -> APIRouter:
    """Return a router that searches and fetches units and sub-units."""
    known = register or load()
    router = APIRouter(
        prefix=PREFIX, dependencies=[Depends(_apply_fault)], tags=["Enhetsregisteret"]
    )

    @router.get("/enheter")
    async def units(
        request: Request,
        search: Annotated[Search, Depends()],
    ) -> Response:
        return search.page(request, "enheter", [*known.units.values()])

    @router.get("/enheter/{orgnr}")
    async def unit(orgnr: str, request: Request) -> Response:
        return _one(request, "enheter", orgnr, known.units, known.gone)

    @router.get("/underenheter")
    async def subunits(
        request: Request,
        search: Annotated[Search, Depends()],
    ) -> Response:
        return search.page(request, "underenheter", [*known.subunits.values()])

    @router.get("/underenheter/{orgnr}")
    async def subunit(orgnr: str, request: Request) -> Response:
        return _one(request, "underenheter", orgnr, known.subunits, {})

    return router


class Search:
    """The filters and paging parameters of a register search."""

    def __init__(
        self,
        *,
        navn: str = "",
        organisasjonsnummer: str = "",
        organisasjonsform: str = "",
        kommunenummer: str = "",
        overordnet: Annotated[str, Query(alias="overordnetEnhet")] = "",
        konkurs: bool | None = None,
        size: str = "20",
        page: str = "0",
    ) -> None:
        self._words = navn.upper().split()
        self._numbers = _listed(organisasjonsnummer)
        self._forms = _listed(organisasjonsform)
        self._places = _listed(kommunenummer)
        self._parents = _listed(overordnet)
        self._bankrupt = konkurs
        self._size = size
        self._page = page

    def page(self, request: Request, name: str, units: list[Unit]) -> Response:
        """Return one page of results with the total, or 400 if the paging limits are exceeded."""
        if not (self._size.isdecimal() and self._page.isdecimal()):
            return _bad(request, "size og page må være tall")
        size, number = int(self._size), int(self._page)
        if size < 1 or size * (number + 1) > MAX_DEPTH:
            return _bad(request, f"Maksimal dybde (page*size) er {MAX_DEPTH}")
        hits = sorted((u for u in units if self._matches(u)), key=lambda u: str(u["navn"]))
        shown = hits[number * size : (number + 1) * size]
        pages = -(-len(hits) // size)
        embedded = {"_embedded": {name: [_linked(request, name, u) for u in shown]}}
        body = {
            **(embedded if shown else {}),
            "_links": _page_links(request, number, pages),
            "page": {
                "size": size,
                "totalElements": len(hits),
                "totalPages": pages,
                "number": number,
            },
        }
        return JSONResponse(body)

    def _matches(self, unit: Unit) -> bool:
        place = unit.get("forretningsadresse") or unit.get("beliggenhetsadresse") or {}
        return (
            "slettedato" not in unit
            and all(word in unit["navn"].upper() for word in self._words)
            and _allows(self._numbers, unit["organisasjonsnummer"])
            and _allows(self._forms, unit["organisasjonsform"]["kode"])
            and _allows(self._places, place.get("kommunenummer"))
            and _allows(self._parents, unit.get("overordnetEnhet"))
            and self._bankrupt in {None, unit.get("konkurs")}
        )


def _one(
    request: Request, name: str, orgnr: str, units: dict[str, Unit], gone: dict[str, str]
) -> Response:
    """Return a unit (abridged if deleted), 410 if it was removed, or 404 if it is unknown."""
    if len(orgnr) != 9 or not orgnr.isdecimal():
        return _bad(request, "Organisasjonsnummer må ha ni siffer")
    if orgnr in gone:
        body = {"organisasjonsnummer": orgnr, "slettedato": gone[orgnr]}
        return JSONResponse(_linked(request, name, body), 410)
    if orgnr not in units:
        return Response(status_code=404)
    return JSONResponse(_linked(request, name, units[orgnr]))


def _bad(request: Request, message: str) -> Response:
    body: dict[str, Any] = {
        "status": 400,
        "feilmelding": "Feilaktig forespørsel",
        "sti": request.url.path,
        "antallFeil": 1,
        "valideringsfeil": [{"feilmelding": message}],
    }
    return JSONResponse(body, 400)


def _linked(request: Request, name: str, unit: Unit) -> Unit:
    base = f"{str(request.base_url).rstrip('/')}{PREFIX}"
    links = {"self": {"href": f"{base}/{name}/{unit['organisasjonsnummer']}"}}
    if "overordnetEnhet" in unit:
        links["overordnetEnhet"] = {"href": f"{base}/enheter/{unit['overordnetEnhet']}"}
    return {**unit, "_links": links}


def _page_links(request: Request, number: int, pages: int) -> dict[str, Any]:
    def to(page: int) -> dict[str, str]:
        others = [(k, v) for k, v in request.query_params.multi_items() if k != "page"]
        address = request.url.replace(query=urlencode([*others, ("page", page)]))
        return {"href": str(address)}

    links = {"first": to(0), "self": to(number), "last": to(max(0, pages - 1))}
    if number:
        links["prev"] = to(number - 1)
    if number + 1 < pages:
        links["next"] = to(number + 1)
    return links


def _listed(text: str) -> frozenset[str]:
    return frozenset(part.strip() for part in text.split(",") if part.strip())


def _allows(wanted: frozenset[str], value: object) -> bool:
    return not wanted or value in wanted
