"""Interrupted logins, expired sessions and redirect loops."""

from __future__ import annotations

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.rpc import CallTimedOut, RemoteRefusal
from gateway.platform.session import cookies
from services.identity.contract.operations.login import BeginLogin, CompleteFactor
from services.identity.contract.types.utilities import Utilities
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.conftest import VESTVIK
from tests.unit.gateway.people import SIGRID

pytestmark = pytest.mark.anyio
BACK = "/logg-inn/tilbyder/svar?state=a&code=b"


async def test_unsolicited_sso_callback_restarts_login_without_a_loop(
    staff_client: AsyncClient, bus: Bus
) -> None:
    answer = await staff_client.get(BACK)
    assert answer.headers["location"] == "/logg-inn?utlogget=tid"
    assert "Begynn på nytt" in (await staff_client.get("/logg-inn?utlogget=tid")).text
    bus.open_session("sigrid", SIGRID, "operator")
    signed_in = {"Cookie": f"{cookies.SESSION}=sigrid"}
    answer = await staff_client.get(BACK, headers=signed_in)
    answer = await staff_client.get(answer.headers["location"], headers=signed_in)
    assert answer.headers["location"] == "/start"


@pytest.mark.parametrize(("was_in", "said"), [(True, "&utlogget=1"), (False, "")])
async def test_logged_out_notice_needs_a_previous_session(
    client: AsyncClient, bus: Bus, was_in: bool, said: str
) -> None:
    del bus
    headers = {"Cookie": f"{cookies.SESSION}=over"} if was_in else {}
    answer = await client.get("/saker/1?vis=alle", headers=headers)
    assert answer.headers["location"] == f"/logg-inn?til=/saker/1%3Fvis%3Dalle{said}"


@pytest.mark.parametrize(
    ("came_from", "leads_to"),
    [
        ("http://{host}/saker/1/skjema/work?x=1", "/saker/1/skjema/work%3Fx%3D1"),
        ("http://annet.example/saker/1", "/"),
        ("", "/"),
    ],
)
async def test_form_posted_after_session_expiry_returns_to_its_page(
    client: AsyncClient, bus: Bus, came_from: str, leads_to: str
) -> None:
    del bus
    headers = {"Referer": came_from.format(host=client.base_url.netloc.decode())}
    answer = await client.post("/saker/1/skjema/work", data={"go": "next"}, headers=headers)
    assert answer.headers["location"] == f"/logg-inn?til={leads_to}"


@pytest.mark.parametrize(
    ("method", "mode", "leads_to"),
    [
        ("GET", "navigate", "http://localhost:8000/oving"),
        ("GET", "cors", None),
        ("POST", "navigate", None),
    ],
)
async def test_ended_practice_redirects_only_navigation_to_the_real_portal(
    app: FastAPI, client: AsyncClient, method: str, mode: str, leads_to: str | None
) -> None:
    training = VESTVIK.model_copy(update={"training": True})
    app.state.gateway.portals.learn(Utilities(items=[training]))
    page = f"{training.contractor_url}/saker/1/skjema/work"
    answer = await client.request(method, page, headers={"Sec-Fetch-Mode": mode})
    assert answer.headers.get("location") == leads_to
    assert answer.status_code == (303 if leads_to else 401)


async def test_verification_link_in_another_browser_asks_for_no_number(client: AsyncClient) -> None:
    address = "/logg-inn/mobil?bevis=abc"
    page = (await client.get(address)).text
    assert "Åpne lenken der du logget inn" in page
    assert 'name="mobile"' not in page
    headers = {"Cookie": f"{cookies.ATTEMPT}=begun"}
    assert 'name="mobile"' in (await client.get(address, headers=headers)).text


@pytest.mark.parametrize(
    "failure", [CallTimedOut("identity"), RemoteRefusal("AlreadyDone", "conflict")]
)
async def test_login_with_a_lost_reply_continues_to_the_code_step(
    client: AsyncClient, bus: Bus, failure: Exception
) -> None:
    bus.answer(BeginLogin, failure)
    bus.answer(CompleteFactor, RemoteRefusal("WrongCode", "invalid"))
    typed = {"email": "nora@muffe.example", "password": "vann-og-avlop-2026", "key": "a-form"}
    answers = [await client.post("/logg-inn", data=typed) for _ in range(2)]
    assert [answer.headers["location"] for answer in answers] == ["/logg-inn/kode"] * 2
    named = {requested.request.attempt for requested in bus.of(BeginLogin)}
    assert named == {answer.cookies[cookies.ATTEMPT] for answer in answers}
    assert len(named) == 1, "pressed twice it is the same login"

    signed = {"Cookie": f"{cookies.ATTEMPT}={named.copy().pop()}"}
    assert "Skriv koden når den kommer" in (await client.get("/logg-inn/kode", headers=signed)).text
    await client.post("/logg-inn/kode", data={"code": "123456"}, headers=signed)
    assert {requested.request.attempt for requested in bus.of(CompleteFactor)} == named
