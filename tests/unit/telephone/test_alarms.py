"""Alarm calls, SMS and their status callbacks, through both providers."""

from __future__ import annotations

import pytest

from gateway.platform.rpc import ServiceUnavailable
from services.chassis import clock
from services.chassis.messages import Nothing
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.taking import HearIncident
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import Alarm
from services.notify.delivery import links
from services.notify.delivery.messages.rendering import sms_of
from services.notify.delivery.providers.telephone import Provider
from services.notify.delivery.rules.outcome import Accepted
from services.notify.incidents.texts import page_values
from tests.unit.gateway.emergency.test_emergencies import FACTS
from tests.unit.sandbox.outside import PERSON, until
from tests.unit.telephone.site import Site

REFERENCE = "A-7K3M9Q"
LONGEST = EmergencyReport.model_validate(
    {
        **FACTS,
        "reference": REFERENCE,
        "reported_at": clock.now(),
        "place": {"address": "Langgata " * 22, "text": "bak låven " * 50},
        "description": "Det renner. " * 165 + "Kummen er full.",
    }
)


@pytest.fixture(params=["twilio", "vonage"])
def provider(request: pytest.FixtureRequest, site: Site) -> Provider:
    site.bus.answer(RecordDeliveryStatus, Nothing())
    return site.twilio() if request.param == "twilio" else site.vonage()


def accepted(outcome: object) -> str:
    """Return the provider's id of an accepted message."""
    assert isinstance(outcome, Accepted), outcome
    return outcome.provider_id


def statuses(site: Site, provider_id: str) -> list[str]:
    """Return the statuses that the gateway has passed to notify."""
    requests = [each.request for each in site.bus.of(RecordDeliveryStatus)]
    return [each.status for each in requests if each.provider_id == provider_id]


def test_the_longest_report_is_read_in_full_in_norwegian(site: Site, provider: Provider) -> None:
    site.bus.answer(HearIncident, Alarm(report=LONGEST))
    call = accepted(provider.ring(PERSON, "Kritisk. Langgata.", REFERENCE, "d1", 0))
    until(lambda: site.call(call)["listening"])
    received = site.sandbox.press(call, "2").json()
    assert "[Feil" not in received["body"]
    assert received["body"].startswith("Kritisk. Langgata.")
    assert LONGEST.description in " ".join(received["body"].split())
    assert received["listening"]
    site.hang_up(call)


def test_the_longest_alarm_sms_keeps_its_instruction(site: Site, provider: Provider) -> None:
    link = links.incident(REFERENCE)
    text = sms_of("incident_page", "nb", page_values(LONGEST, link))
    received = site.call(accepted(provider.text(PERSON, text, "d1")))["body"]
    assert received.startswith(text[:500])
    assert received.endswith(f"Svar 1 for å ta hendelsen. {link}")


def test_a_status_callback_is_retried_while_notify_restarts(site: Site, provider: Provider) -> None:
    failures = [ServiceUnavailable("notify")]

    def restarting(request: RecordDeliveryStatus) -> object:
        return failures.pop() if request.status == "busy" and failures else Nothing()

    site.bus.answer(RecordDeliveryStatus, restarting)
    site.sandbox.fault("all", "busy")
    call = accepted(provider.ring(PERSON, "", REFERENCE, "d1", 0))
    until(lambda: statuses(site, call).count("busy") == 2)
