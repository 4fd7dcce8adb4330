"""What the firm's case page offers, and how it names the records of orders."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.features.cases.contractor.case_highlights import order_names
from services.cases.contract.types.case import TimelineEntry
from services.chassis import clock
from services.documents.contract.types import DocumentView
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio


async def page_of(client, bus, **case):
    bus.open_session("kari", KARI)
    show_case(bus, **case)
    return (await client.get("/saker/case-1", headers=by_cookie("kari"))).text


@pytest.mark.parametrize(("days", "is_offered"), [(-1, True), (89, True), (91, False)])
async def test_more_time_is_offered_in_the_last_90_days(client, bus, days, is_offered):
    ends_at = clock.now() + timedelta(days=days)
    limit = {"kind": "permit", "ends_at": ends_at, "latest": ends_at.date()}
    page = await page_of(client, bus, status="approved", waiting_on="nobody", time_limit=limit)

    assert ("/mer-tid" in page) == is_offered


@pytest.mark.parametrize("may_answer", [True, False])
async def test_a_user_who_may_not_answer_a_letter_is_offered_to_read_it(client, bus, may_answer):
    actions = [{"name": "supplement", "enabled": may_answer}]
    page = await page_of(
        client, bus, status="information_requested", waiting_on="firm", actions=actions
    )

    assert ("Les hva som mangler" in page) != may_answer


def test_records_of_two_orders_that_were_placed_together_get_their_own_names():
    at, kinds = clock.now(), {"B-2027-000001": "Shut-off", "B-2027-000002": "Turn-on"}
    events = [
        TimelineEntry(
            at=at,
            action="order_accept",
            status="approved",
            by="",
            facts={"order": number, "kind_title": {"en": kind}},
        )
        for number, kind in kinds.items()
    ]
    records = [
        DocumentView.model_construct(document_id=x, record="order", sent_at=at, title=f"Ordre {x}")
        for x in kinds
    ]

    assert {
        x: name.split(":")[0] for x, name in order_names(events, records, "en").items()
    } == kinds
