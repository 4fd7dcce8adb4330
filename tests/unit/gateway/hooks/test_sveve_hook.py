"""Sveve's delivery reports count only with the secret in their URL."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.settings import GatewaySettings, SveveReports
from services.chassis.messages import Nothing
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
SECRET = "sveve-report-secret-of-32-letters"


@pytest.fixture
def settings(settings: GatewaySettings) -> GatewaySettings:
    return settings.model_copy(update={"sveve": SveveReports(report_secret=SECRET)})


async def test_only_a_report_with_the_secret_is_recorded(client: AsyncClient, bus: Bus) -> None:
    bus.answer(RecordDeliveryStatus, Nothing())
    report = {"id": "42", "ref": "d1", "status": "false", "errorCode": "2"}
    for wrong in (SECRET[:-1], "blåbær"):
        assert (await client.post(f"/hooks/sveve/{wrong}", data=report)).status_code == 403
    assert (await client.post(f"/hooks/sveve/{SECRET}", data=report)).status_code == 200
    [recorded] = [each.request for each in bus.of(RecordDeliveryStatus)]
    assert (recorded.provider_id, recorded.status) == ("42", "undelivered")
