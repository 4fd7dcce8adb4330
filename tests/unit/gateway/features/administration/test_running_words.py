"""The operations page shows translated labels instead of internal identifiers."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.ui.delivery_labels import problem, sent_message
from services.chassis import clock
from services.chassis.i18n import LANGUAGES
from services.notify.contract.operations.deliveries import ListDeliveries, ResendDelivery
from services.notify.contract.types.deliveries import AccountFaultView, Deliveries, DeliveryRow
from services.notify.delivery.messages.catalogue import messages
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import SIGRID, by_cookie

SAID = (
    "too late",
    "cannot be made: KeyError",
    "cannot be made: a text or a value is missing",
    "not reached",
    "answer lost",
    "no answer",
    "sending broke",
    "not delivered",
    "not an address",
    "secret expired",
    "login refused",
    "no login method",
    "mailbox not opened",
    "no encryption",
    "certificate not trusted",
    "certificate for another name",
    "certificate expired",
    "certificate unreadable",
    "the process died while trying",
)


@pytest.mark.parametrize("key", messages())
def test_every_message_has_a_label_in_each_language(key: str) -> None:
    names = {language: sent_message(key, language) for language in LANGUAGES}
    assert key not in names.values()
    assert not any("_" in name for name in names.values())


def test_every_failure_reason_is_translated() -> None:
    for output in SAID:
        reported = {problem(output, language) for language in LANGUAGES}
        assert output not in reported
        assert len(reported) > 1, output


def test_provider_error_label_includes_the_code() -> None:
    assert problem("smtp 550", "nb") == "E-posttjeneren svarte 550"
    assert problem("twilio 21211", "en") == "The SMS provider returned 21211"
    assert all("START" in problem(f"{by} 21610", "nb") for by in ("twilio", "provider"))
    assert problem("provider 30003", "nn") == "SMS-leverandøren melde 30003"


def test_unknown_identifiers_are_shown_unchanged() -> None:
    assert problem("OperationalError", "nb") == "OperationalError"
    assert sent_message("of_a_later_version", "nb") == "of_a_later_version"


@pytest.mark.anyio
async def test_administrator_can_list_and_resend_failed_deliveries(
    staff_client: AsyncClient, bus: Bus
) -> None:
    administrator = SIGRID.model_copy(update={"roles": frozenset({"administrator"})})
    bus.open_session("staff", administrator, "operator")
    failed = DeliveryRow(
        delivery_id="d1",
        channel="email",
        message="firm_approved",
        recipient_hint="p***@ror.example",
        state="failed",
        attempts=3,
        created_at=clock.now(),
        sent_at=None,
        problem="smtp 550",
        may_be_resent=True,
    )
    bus.answer(ListDeliveries, Deliveries(items=[failed]))
    headers = by_cookie("staff")
    page = (await staff_client.get("/drift?vis=feilet", headers=headers)).text
    assert bus.of(ListDeliveries)[0].request.failed
    address = "/drift/meldinger/d1/pa-nytt"
    assert f'action="{address}"' in page
    await staff_client.post(address, data={}, headers=headers)
    assert bus.of(ResendDelivery)[0].request.delivery_id == "d1"


@pytest.mark.anyio
async def test_a_paused_queue_is_explained_with_its_setting(
    staff_client: AsyncClient, bus: Bus
) -> None:
    administrator = SIGRID.model_copy(update={"roles": frozenset({"administrator"})})
    bus.open_session("staff", administrator, "operator")
    fault = AccountFaultView(
        account="email", setting="SMTP_PASSWORD", problem="smtp 535", since=clock.now(), waiting=12
    )
    bus.answer(ListDeliveries, Deliveries(items=[], faults=[fault]))
    page = (await staff_client.get("/drift", headers=by_cookie("staff"))).text
    for words in ("E-post står på vent", "venter: 12", "svarte 535", "innstillingen SMTP_PASSWORD"):
        assert words in page
