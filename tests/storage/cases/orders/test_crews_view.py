"""What a crew needs of an order: the site's coordinates, and a note for colleagues."""

from __future__ import annotations

from services.cases.contract.operations.dialogue import ListMessages
from services.cases.contract.operations.orders import CompleteOrder, GetOrder, ListOrders
from services.cases.contract.operations.reading import GetTimeline
from services.cases.contract.types.case import CaseView
from services.cases.model import Case
from services.chassis.db.transaction import begin
from tests.storage.cases.desk import Desk
from tests.storage.cases.ordering import ZONE, ordering
from tests.storage.cases.people import CASEWORKER, FIRM


def test_internal_note_goes_to_the_case_and_not_to_the_firm(desk: Desk, approved: CaseView) -> None:
    order = desk.ask(ordering(approved), FIRM)
    desk.ask(CompleteOrder(order_id=order.order_id, internal_note="Ventilen går tungt"), ZONE)
    messages = ListMessages(case_id=approved.case_id)
    [note] = desk.ask(messages, CASEWORKER).items
    assert (note.kind, note.text) == ("internal_note", f"{order.number}: Ventilen går tungt")
    for seen in (
        desk.ask(messages, FIRM),
        desk.ask(GetOrder(order_id=order.order_id), FIRM),
        desk.ask(GetTimeline(case_id=approved.case_id), FIRM),
    ):
        assert "Ventilen" not in seen.model_dump_json()
    assert "Ventilen" not in str(desk.told("order_progressed"))


def test_order_has_the_coordinates_of_its_case(desk: Desk, approved: CaseView) -> None:
    with begin(ZONE) as work:
        case = work.session.get_one(Case, approved.case_id)
        placed = {**case.form["properties"][0], "lat": 60.39, "lon": 5.32}
        case.form = {**case.form, "properties": [placed]}
    order = desk.ask(ordering(approved), FIRM)
    [listed] = desk.ask(ListOrders(), ZONE).items
    assert (order.lat, order.lon) == (listed.lat, listed.lon) == (60.39, 5.32)
