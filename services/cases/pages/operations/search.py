"""The query of the staff's search page."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.operations.meters import ListMeters
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.search import LoadSearch
from services.cases.contract.types.meters import MeterPage
from services.cases.contract.types.search import FoundOrder, FoundProperty, SearchContent
from services.cases.meters.operations import list_meters
from services.cases.meters.views import is_match
from services.cases.model import WorkOrder
from services.cases.search.operations.reading import list_cases
from services.cases.search.store import answers
from services.cases.store import case_types, orders
from services.chassis.db.work import Work, autocommit
from services.chassis.norway.places import CadastralNumber, parse
from services.chassis.norway.same_place import Place


@autocommit
def load_search(request: LoadSearch, work: Work) -> SearchContent:
    """If the case list corrects a misspelled street, the other kinds use that spelling too."""
    limit = request.limit
    cases = list_cases(ListCases(q=request.q, limit=limit), work)
    q, case_ids = cases.searched_for or request.q, tuple(row.case_id for row in cases.items)
    meters = MeterPage(items=[])
    if request.with_meters:
        meters = list_meters(ListMeters(q=q, limit=limit), work)
    places = [*_places_of(work, case_ids, q), *(Place(**dict(x.place)) for x in meters.items)]
    found = orders.search(work, q, case_ids, limit) if request.with_orders else []
    return SearchContent(
        cases=cases,
        properties=_properties(places, q)[:limit],
        meters=meters.model_copy(update={"items": meters.items[:limit]}),
        orders=[*map(_order, found)],
    )


def _places_of(work: Work, case_ids: tuple[str, ...], q: str) -> Iterator[Place]:
    for form in answers.list_forms(work.session, case_ids, q) if case_ids else ():
        case_type = case_types.get(work.session, form.type, form.type_version)
        yield from map(Place.of, case_type.properties(form.values))


def _properties(places: Iterable[Place], q: str) -> list[FoundProperty]:
    """Return each plot once, if the search names its address, street or number."""
    typed = parse(q)
    if not (isinstance(typed, CadastralNumber) or (typed and typed.street)):
        return []
    found: dict[tuple[str, str], FoundProperty] = {}
    for place in places:
        if place.kommunenr and place.plot and is_match(typed, place):
            gnr, bnr = map(int, place.plot.split("/"))
            hit = FoundProperty(kommunenr=place.kommunenr, gnr=gnr, bnr=bnr, address=place.address)
            found.setdefault((place.kommunenr, place.plot), hit)
    return list(found.values())


def _order(row: WorkOrder) -> FoundOrder:
    return FoundOrder(
        order_id=row.id,
        number=row.number,
        kind=row.kind,
        kind_title=order_kinds()[row.kind].label,
        status=row.status,
        place=row.place,
        on_site=row.details.on_site,
        starts_at=row.starts_at,
    )
