"""The readiness page shows the results that the `doctor` command last stored."""

from __future__ import annotations

import pytest

from gateway.features.administration.readiness import last_diagnosis
from services.chassis import clock
from services.chassis.messages.diagnosis import CheckResult, Diagnosis
from services.chassis.objects import LAST_DIAGNOSIS, store_from
from tests.unit.gateway.people import SIGRID, by_cookie

pytestmark = pytest.mark.anyio
SMTP = CheckResult(
    name="smtp",
    state="failed",
    title={"nb": "Utgående e-post", "nn": "Utgåande e-post", "en": "Outgoing mail"},
    advice=[dict.fromkeys(("nb", "nn", "en"), "535 <b>SMTP_PASSWORD</b>")],
)


@pytest.fixture
def readiness_page(staff_client, bus):
    administrator = SIGRID.model_copy(update={"roles": frozenset({"administrator"})})
    bus.open_session("staff", administrator, "operator")

    async def read():
        return (await staff_client.get("/oppsett/klart", headers=by_cookie("staff"))).text

    return read


async def test_results_are_shown_as_text_once_the_doctor_has_run(readiness_page, settings):
    assert "Ingen kontroll er lagret" in await readiness_page()

    report = Diagnosis(checked_at=clock.now(), checks=[SMTP])
    store_from(settings.object_store).put(LAST_DIAGNOSIS, [report.model_dump_json().encode()])

    page = await readiness_page()
    assert "fant feil" in page
    assert "Utgående e-post" in page
    assert "535 &lt;b&gt;SMTP_PASSWORD" in page


async def test_another_utility_sees_the_states_but_not_the_advice(app, settings):
    report = Diagnosis(checked_at=clock.now(), checks=[SMTP])
    store_from(settings.object_store).put(LAST_DIAGNOSIS, [report.model_dump_json().encode()])
    [result] = (await last_diagnosis(app.state.gateway, "vestvik")).checks
    assert (result.state, result.advice) == ("failed", [])
