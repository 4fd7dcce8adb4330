"""Call recordings are fetched from the provider for users who may read the incident."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
import requests
from httpx import AsyncClient

from services.chassis import clock
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.types.incidents import LogEntry
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.conftest import NOBODY_THERE
from tests.unit.gateway.features.incidents.test_duty_centre_pages import VIGDIS, incident
from tests.unit.gateway.people import by_cookie

pytestmark = pytest.mark.anyio
NAME, ANOTHER = "RE" + "a" * 32, "RE" + "b" * 32
RECORDINGS = "/api/v1/operator/incidents/A-222222/recordings"


@pytest.fixture(autouse=True)
def recorded(bus: Bus) -> None:
    """Stub an incident whose log has a recording URL on a host other than the provider's."""
    text = f"https://elsewhere.example/{NAME}"
    log = [LogEntry(at=clock.now(), kind="recording", by="", text=text)]
    bus.open_session("vigdis", VIGDIS, "operator")
    bus.answer(GetIncident, incident("A-222222", "Anrop").model_copy(update={"log": log}))


async def test_only_the_incidents_own_recording_is_fetched_from_the_account(
    staff_client: AsyncClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    provider = Mock(return_value=Mock(ok=True, content=b"RIFFsound"))
    monkeypatch.setattr(requests, "get", provider)
    headers = {**by_cookie("vigdis"), "Range": "bytes=4-"}
    part = await staff_client.get(f"{RECORDINGS}/{NAME}", headers=headers)
    assert (part.status_code, part.content) == (206, b"sound")
    assert part.headers["content-range"] == "bytes 4-8/9"
    assert (await staff_client.get(f"{RECORDINGS}/{ANOTHER}", headers=headers)).status_code == 404
    [requested] = provider.call_args_list
    assert requested.args == (f"{NOBODY_THERE}/2010-04-01/Accounts/AC1/Recordings/{NAME}.wav",)
    assert requested.kwargs["auth"] == ("AC1", "twilio-token")


async def test_unreachable_provider_returns_out_of_service(
    staff_client: AsyncClient,
) -> None:
    answer = await staff_client.get(f"{RECORDINGS}/{NAME}", headers=by_cookie("vigdis"))
    assert (answer.status_code, answer.json()["code"]) == (503, "OutOfService")


@pytest.mark.parametrize(
    ("theirs", "ours"), [(404, (404, "PageNotFound")), (401, (503, "OutOfService"))]
)
async def test_provider_error_is_not_served_as_audio(
    staff_client: AsyncClient, monkeypatch: pytest.MonkeyPatch, theirs: int, ours: tuple[int, str]
) -> None:
    refusal = Mock(ok=False, status_code=theirs, content=b"<RestException/>")
    monkeypatch.setattr(requests, "get", Mock(return_value=refusal))
    answer = await staff_client.get(f"{RECORDINGS}/{NAME}", headers=by_cookie("vigdis"))
    assert (answer.status_code, answer.json()["code"]) == ours
