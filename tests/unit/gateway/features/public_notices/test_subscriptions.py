"""The pages and API routes on which residents subscribe and unsubscribe."""

from __future__ import annotations

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from services.chassis.messages import Nothing
from services.identity.contract.errors import TooManySends
from services.identity.contract.operations.send_limits import ClaimResidentMessage
from services.notify.contract.operations.subscriptions import (
    ConfirmedSubscription,
    ConfirmSubscription,
    EndSubscriptions,
    SubscribeToAddress,
)
from services.notify.contract.types.public_notices import PendingSubscription
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
FORM = {"address": "60.39/5.32/Storgata 3", "recipient": "999 00 050"}
BODY = {"address": "Storgata 3", "lat": 60.39, "lon": 5.32, "mobile": "99900050"}


@pytest.fixture(autouse=True)
def services(bus: Bus) -> None:
    bus.answer(SubscribeToAddress, PendingSubscription(subscription_id="s1"))
    for request in (ClaimResidentMessage, ConfirmSubscription, EndSubscriptions):
        bus.answer(request, Nothing())
    bus.answer(ConfirmSubscription, ConfirmedSubscription(address="Storgata 1"))


def count(bus: Bus, kind: type) -> int:
    """Return the number of requests of one kind."""
    return sum(isinstance(each.request, kind) for each in bus.asked)


async def test_mobile_leads_to_the_code_and_email_to_a_receipt(
    client: AsyncClient, bus: Bus
) -> None:
    by_sms = await client.post("/adressevarsel", data=FORM)
    assert by_sms.headers["location"] == "/adressevarsel/bekreft/s1"
    by_mail = await client.post("/adressevarsel", data={**FORM, "recipient": "ola@hage.example"})
    assert "Sjekk e-posten din" in by_mail.text
    by_api = await client.post("/api/v1/address-subscriptions", json=BODY)
    assert (by_api.status_code, by_api.json()) == (202, {"subscription_id": "s1"})
    assert count(bus, ClaimResidentMessage) == 3


async def test_nothing_is_sent_abroad_or_over_the_limit(client: AsyncClient, bus: Bus) -> None:
    foreign = await client.post("/adressevarsel", data={**FORM, "recipient": "+46701740605"})
    assert "Skriv et norsk mobilnummer" in foreign.text
    unchosen = await client.post("/adressevarsel", data={**FORM, "address": ""})
    assert unchosen.text.count('href="#f-address"') == 1
    bus.answer(ClaimResidentMessage, TooManySends(retry_after=60))
    assert (await client.post("/adressevarsel", data=FORM)).status_code == 429
    assert (await client.post("/api/v1/address-subscriptions", json=BODY)).status_code == 429
    assert count(bus, SubscribeToAddress) == 0


@pytest.mark.parametrize(
    ("path", "kind"),
    [
        ("/adressevarsel/stopp/abc", EndSubscriptions),
        ("/adressevarsel/bekreft/s1/abc", ConfirmSubscription),
    ],
)
async def test_opening_a_link_changes_nothing_and_posting_does(
    client: AsyncClient, bus: Bus, path: str, kind: type
) -> None:
    assert f'action="{path}"' in (await client.get(path)).text
    assert count(bus, kind) == 0
    assert (await client.post(path, data={"List-Unsubscribe": "One-Click"})).status_code == 200
    assert count(bus, kind) == 1


@pytest.mark.parametrize("sender", ["+4759440000", ""])
async def test_code_page_says_how_to_undo_stop_if_twilio_sends_the_code(
    client: AsyncClient, app: FastAPI, monkeypatch: pytest.MonkeyPatch, sender: str
) -> None:
    monkeypatch.setitem(vars(app.state.gateway.settings), "twilio_from", sender)
    page = (await client.get("/adressevarsel/bekreft/s1")).text
    assert ("Send START til 59" in page) == bool(sender)
