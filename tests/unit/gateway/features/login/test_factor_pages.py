"""The pages that set up an authenticator app and Ansattporten."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.chassis import clock
from services.identity.contract.operations.ansattporten import GetAnsattportenLogout
from services.identity.contract.operations.factors import BeginTotp, ConfirmTotp, GetFactors
from services.identity.contract.types.factors import FactorsView, NewTotp
from services.identity.contract.types.login_provider import ProviderLogout
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
APP = "/min-side/sikkerhet/app"


@pytest.fixture(autouse=True)
def _has_an_app(bus):
    until = clock.now() + timedelta(minutes=5)
    bus.answer(
        GetFactors, FactorsView.model_construct(totp_since=clock.now(), stepped_up_until=until)
    )
    bus.answer(BeginTotp, NewTotp(secret="ABCDEFGH", uri="otpauth://totp/kari"))


async def test_a_user_with_an_app_gets_a_new_secret_only_when_moving_it(as_firm, bus):
    assert (await as_firm.get(APP)).headers["location"] == "/min-side/sikkerhet"
    assert "ABCD EFGH" in (await as_firm.get(f"{APP}?flytt")).text
    bus.answer(ConfirmTotp, RemoteRefusal("WrongCode", "invalid"))
    assert "ABCD EFGH" in (await as_firm.post(APP, data={"code": "000000"})).text


async def test_without_ansattporten_there_is_nothing_to_link(as_firm):
    assert (await as_firm.get("/min-side/sikkerhet/ansattporten")).status_code == 404


async def test_the_logout_continues_at_ansattporten_only_without_a_session(client, bus):
    bus.open_session("kari", KARI)
    bus.answer(GetAnsattportenLogout, ProviderLogout(address="https://login.example/ut"))
    path = "/logg-ut/ansattporten"
    assert (await client.get(path)).headers["refresh"] == "0; url=https://login.example/ut"
    assert (await client.get(path, headers=by_cookie("kari"))).headers["location"] == "/"
