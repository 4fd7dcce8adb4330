"""Public firm search: links to the right login page, and rate limiting."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.limits.rates import Rate
from gateway.settings import GatewaySettings
from services.identity.contract.operations.firms import FindFirms, NameFirm
from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.firms import FirmHit, FirmHits
from services.identity.contract.types.login import LoginStep
from services.identity.contract.types.utilities import TwoFactorPolicy, Utilities, UtilityView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.conftest import VESTVIK

pytestmark = pytest.mark.anyio
SEARCHES = GatewaySettings.model_fields["firm_searches_a_minute"].default
HIT = FirmHit(
    firm_id="f1", name="Muffe AS", orgnr="311153056", municipality="Vestvik", approved=True
)


@pytest.fixture(autouse=True)
def known(bus: Bus) -> None:
    """Stub one firm that every search finds, and two named utilities."""
    bus.answer(FindFirms, FirmHits(items=[HIT]))
    bus.answer(NameFirm, HIT)
    fjordby = UtilityView(utility="fjordby", name="Fjordby", short_name="F", duty_phone="110")
    vestvik = VESTVIK.model_copy(update={"name": "Vestvik", "theme": "furu"})
    bus.answer(ListUtilities, Utilities(items=[fjordby, vestvik]))


async def test_hit_has_only_public_fields_and_the_login_url(client: AsyncClient) -> None:
    answer = await client.get("/api/v1/firms?q=muffe&utility=vestvik")
    [hit] = answer.json()["items"]
    assert hit == {
        **HIT.model_dump(),
        "portal_url": "http://vestvik.localhost:8000/logg-inn?firm=f1&utility=vestvik",
    }


async def test_login_page_names_the_firm_and_passes_it_on(client: AsyncClient, bus: Bus) -> None:
    host = {"Host": "vestvik.localhost:8000"}
    page = await client.get("/logg-inn?firm=f1&utility=vestvik", headers=host)
    assert "Du logger inn for Muffe AS hos Vestvik." in page.text
    assert 'class="theme-furu"' in page.text
    step = LoginStep(attempt="secret", next="factor", methods=["sms"], hint="*** 01")
    bus.answer(BeginLogin, step)
    typed = {"email": "a@muffe.example", "password": "x", "firm": "f1", "utility": "vestvik"}
    await client.post("/logg-inn", data=typed, headers=host)
    [requested] = bus.of(BeginLogin)
    assert (requested.request.firm_id, requested.request.utility) == ("f1", "vestvik")


async def test_searches_are_rate_limited_per_address(client: AsyncClient, bus: Bus) -> None:
    for _ in range(SEARCHES):
        assert (await client.get("/api/v1/firms?q=muffe")).status_code == 200
    stopped = await client.get("/api/v1/firms?q=muffe")
    assert (stopped.status_code, stopped.json()["code"]) == (429, "TooManyRequests")
    assert int(stopped.headers["Retry-After"]) >= 1
    assert len(bus.of(FindFirms)) == SEARCHES
    page = await client.get("/finn-firma?q=muffe")
    assert page.status_code == 429, "the page counts against the same limit"


async def test_searches_succeed_when_the_limit_is_raised(client: AsyncClient, app: FastAPI) -> None:
    app.state.gateway.rates.searches = Rate(at_once=10**6, a_minute=10**6)
    answers = [await client.get("/api/v1/firms?q=muffe") for _ in range(SEARCHES + 1)]
    assert {answer.status_code for answer in answers} == {200}


async def test_enrolment_page_shows_the_utilitys_own_explanation(
    client: AsyncClient, bus: Bus
) -> None:
    why = {"nb": "Fordi vann er viktig.", "nn": "Fordi vatn er viktig."}
    since = datetime(2024, 1, 8, tzinfo=UTC)
    policy = TwoFactorPolicy(since=since, why=why)
    view = VESTVIK.model_copy(update={"two_factor": policy})
    bus.answer(ListUtilities, Utilities(items=[view]))
    for language, words in (("nb", why["nb"]), ("nn", why["nn"]), ("en", why["nb"])):
        headers = {"Host": "vestvik.localhost:8000", "Accept-Language": language}
        page = await client.get("/logg-inn/mobil", headers=headers)
        assert words in page.text, language
        assert "2024" in page.text
    own = await client.get("/logg-inn/mobil")
    assert "To trinn gjør det vanske" in own.text, (
        "a utility that says nothing has the portal's words"
    )


async def test_org_number_is_searched_but_national_id_is_not(client: AsyncClient, bus: Bus) -> None:
    page = await client.get("/finn-firma?q=018190 00049")
    assert 'value="018190' not in page.text
    await client.get("/finn-firma?q=311153056")
    assert [requested.request.q for requested in bus.of(FindFirms)] == ["311153056"]


async def test_a_search_of_only_invisible_characters_is_too_short(client: AsyncClient) -> None:
    answer = await client.get("/api/v1/firms", params={"q": "\u202a\u202c"})
    assert answer.status_code == 422
    assert answer.json()["errors"][0]["code"] == "string_too_short"
