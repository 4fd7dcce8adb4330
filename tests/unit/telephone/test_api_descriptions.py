"""The portal and the stand-ins against the vendors' OpenAPI descriptions; see docs/testing.md."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest
import requests

from deploy.doctor.checks import telephone as doctor
from deploy.sandbox.callbacks import Answer
from deploy.sandbox.message import Hook
from deploy.sandbox.vonage_callbacks import VonageCallbacks
from services.chassis.messages import Nothing
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.taking import AcknowledgeByText
from services.notify.contract.types.incidents import TextAnswer
from services.notify.delivery.providers.telephone import Provider
from tests.storage.notify.outside import SECOND_FROM
from tests.unit.sandbox.outside import PERSON, until
from tests.unit.telephone.descriptions import JSON, Description
from tests.unit.telephone.site import Site
from tests.unit.telephone.test_alarms import REFERENCE, accepted

FOLDER = os.environ.get("VENDOR_OPENAPI", "")
pytestmark = pytest.mark.skipif(not FOLDER, reason="VENDOR_OPENAPI is not set")


def description(name: str) -> Description:
    return Description(Path(FOLDER, f"{name}.json"))


@pytest.fixture
def exchanges(monkeypatch: pytest.MonkeyPatch) -> list[requests.Response]:
    """Record the response to every request that the portal's clients make."""
    seen: list[requests.Response] = []
    send = requests.Session.send

    def recording(*arguments: Any, **options: Any) -> requests.Response:
        seen.append(send(*arguments, **options))
        return seen[-1]

    monkeypatch.setattr(requests.Session, "send", recording)
    return seen


def violations(exchanges: list[requests.Response], *names: str) -> list[str]:
    descriptions, found = [description(name) for name in names], []
    for response in exchanges:
        method, url = str(response.request.method), str(response.request.url)
        [(vendor, operation)] = [
            (each, operation) for each in descriptions if (operation := each.operation(method, url))
        ]
        found += [f"{method} {url}: {each}" for each in vendor.check_exchange(operation, response)]
    return found


def use(site: Site, provider: Provider) -> None:
    """Exercise every request of the provider's client."""
    sms = accepted(provider.text(PERSON, "Hei på deg", "d1", 300))
    until(lambda: site.call(sms)["status"] == "delivered")
    provider.status_of(sms)
    provider.find(PERSON, "Hei på deg", ())
    site.sandbox.fault("all", "no-answer")
    provider.end_ringing(accepted(provider.ring(PERSON, "Kritisk.", REFERENCE, "d2", 1)))
    site.sandbox.fault("all", "none")


def test_twilio(
    site: Site, exchanges: list[requests.Response], monkeypatch: pytest.MonkeyPatch
) -> None:
    use(site, site.twilio())
    monkeypatch.setattr(doctor, "twilio_settings", site.twilio_settings)
    list(doctor.check_twilio())
    assert [each.ok for each in exchanges] == [True] * 9
    assert violations(exchanges, "twilio_api_v2010", "twilio_voice_v1") == []


def test_vonage(site: Site, exchanges: list[requests.Response]) -> None:
    vonage = site.vonage()
    use(site, vonage)
    vonage.check_credentials()
    vonage.text(f"+{'0' * 8}", "Hei", "")
    site.vonage(application_id="another").text(PERSON, "Hei", "")
    for mode in ("429", "500"):
        site.sandbox.fault("vonage", mode)
        vonage.text(PERSON, "Hei", "")
    site.accounts(vonage_balance=0)
    vonage.text(PERSON, "Hei", "")
    assert [each.status_code for each in exchanges] == [202, 201, 204, 200, 422, 401, 429, 500, 402]
    assert violations(exchanges, "messages-olympus", "voice") == []


def test_vonages_webhooks(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    seen: list[tuple[Any, int]] = []
    ask = VonageCallbacks.ask

    async def recording(self: VonageCallbacks, hook: Hook, parameters: Any, *token: str) -> Answer:
        answer = await ask(self, hook, parameters, *token)
        if "/voice/" not in hook.url:
            seen.append((json.loads(self.write(hook, parameters, "")[1] or ""), answer.status))
        return answer

    site.bus.answer(RecordDeliveryStatus, Nothing())
    site.bus.answer(AcknowledgeByText, TextAnswer(outcome="taken", said="Takk."))
    monkeypatch.setattr(VonageCallbacks, "ask", recording)
    site.sandbox.fault("vonage", "undelivered", count=1)
    for _ in range(2):
        site.vonage().text(PERSON, "Hei", "d1")
    site.sandbox.http.post("/api/reply", json={"from": PERSON, "body": "1", "to": SECOND_FROM})
    expected = {"submitted", "delivered", "undeliverable", None}
    until(lambda: {body.get("status") for body, _ in seen} == expected)

    vendor = description("messages-olympus")
    [status] = vendor.operation("POST", "/v1/messages")["callbacks"]["message-status"].values()
    of_status = status["post"]["requestBody"]["content"][JSON]["schema"]
    of_reply = {"allOf": [{"$ref": "#/components/schemas/inboundMessageSMS"}]}
    for body, answer in list(seen):
        assert vendor.check(of_status if "status" in body else of_reply, body) == []
        assert str(answer) in status["post"]["responses"]


def test_a_wrong_request_is_found(site: Site, exchanges: list[requests.Response]) -> None:
    site.twilio().text(PERSON, "Hei", "")
    site.vonage().text(PERSON, "Hei", "")
    twilio, vonage = (each.request for each in exchanges)
    twilio.body = str(twilio.body).replace("ValidityPeriod", "Validity")
    vonage.body = json.dumps(json.loads(vonage.body or "") | {"to": 4790000001})
    assert len(violations(exchanges, "twilio_api_v2010", "messages-olympus")) == 2
