"""The firm registration form and its verification progress across devices."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal, ServiceUnavailable
from gateway.ui.professions import profession_options
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage
from services.chassis.messages import Nothing
from services.identity.contract.operations.firms import LookUpFirm
from services.identity.contract.operations.registration import (
    GetRegistration,
    ProveMobile,
    RegisterFirm,
    ResendRegistrationCode,
)
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.registration import RegistrationReceipt
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.contract.types.trades import ListedProfession, Trades
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio


def proven(*, email: bool) -> RegistrationReceipt:
    return RegistrationReceipt(
        registration_id="r1", mobile_proven=True, email_proven=email, hint="*** ** 001"
    )


async def test_email_confirmed_on_another_device_is_shown_as_confirmed(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(GetRegistration, proven(email=False))
    page = (await client.get("/registrer/r1")).text
    assert "Begge må bekreftes" in page
    assert 'href="/registrer/r1"' in page
    bus.answer(GetRegistration, proven(email=True))
    assert "Mobil og e-post er bekreftet" in (await client.get("/registrer/r1")).text


@pytest.mark.parametrize(
    "away", [ServiceUnavailable("identity"), RemoteRefusal("RegistrationNotFound", "not_found")]
)
async def test_code_field_is_shown_when_the_status_cannot_be_loaded(
    client: AsyncClient, bus: Bus, away: Exception
) -> None:
    bus.answer(GetRegistration, away)
    assert 'name="code"' in (await client.get("/registrer/r1")).text


async def test_lookup_explains_an_invalid_organisation_number(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(ListTrades, Trades(professions=[], qualifications=[]))
    page = (await client.get("/registrer")).text
    assert 'data-wrong-number="Skriv et gyldig organisasjonsnummer, ni siffer."' in page
    assert 'data-private="Portalen er for foretak, ikke for privatpersoner.' in page
    assert "Under avvikling" in page


async def test_confirmation_email_can_be_resent(client: AsyncClient, bus: Bus) -> None:
    bus.answer(GetRegistration, proven(email=False))
    bus.answer(ResendRegistrationCode, Nothing())
    page = (await client.post("/registrer/r1", data={"go": "resend-email"})).text
    assert [each.request.proves for each in bus.of(ResendRegistrationCode)] == ["email"]
    assert "En ny e-post er sendt" in page


async def test_all_form_errors_are_shown_at_once(client: AsyncClient, bus: Bus) -> None:
    bus.answer(ListTrades, Trades(professions=[], qualifications=[]))
    fields = {"orgnr": "311153057", "firm.name": "Rør AS", "admin.mobile": "12"}
    page = (await client.post("/registrer", data=fields)).text
    assert not bus.of(RegisterFirm)
    for field in ("orgnr", "admin-mobile", "admin-password"):
        assert f'id="f-{field}-wrong"' in page


async def test_only_the_utilitys_professions_are_offered(client: AsyncClient, bus: Bus) -> None:
    known = [
        ListedProfession(code="rorlegger", title={"nb": "Rørlegger"}),
        ListedProfession(code="tomming", title={"nb": "Tømming"}, offered=False),
    ]
    bus.answer(ListTrades, Trades(professions=known, qualifications=[]))
    page = (await client.get("/registrer")).text
    assert 'value="rorlegger"' in page
    assert 'value="tomming"' not in page
    assert profession_options(known, ["tomming"]) == known, "a form must not drop what a firm has"


async def test_suspended_firm_is_not_shown_as_awaiting_approval(
    client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("kari", KARI.model_copy(update={"firm_approved": False}))
    bus.answer(ListCases, CasePage(items=[]))
    page = (await client.get("/saker", headers=by_cookie("kari"))).text
    assert "Foretaket kan ikke sende inn nå" in page
    assert '<a href="/foretaket">Se status</a>' in page


async def test_a_lookup_without_a_match_leaves_the_typed_name(client, bus):
    bus.answer(ListTrades, Trades(professions=[], qualifications=[]))
    bus.answer(LookUpFirm, RegistryAnswer(source="enhetsregisteret", found=False))
    form = {"go": "lookup", "orgnr": "311153056", "firm.name": "Nystartet AS"}
    assert 'value="Nystartet AS"' in (await client.post("/registrer", data=form)).text


async def test_a_shared_mobile_is_reported_when_it_is_verified_last(client, bus):
    bus.answer(GetRegistration, proven(email=True))
    bus.answer(ProveMobile, proven(email=True).model_copy(update={"warnings": ["mobile_in_use"]}))
    page = await client.post("/registrer/r1", data={"code": "123456"}, follow_redirects=True)
    assert "Mobil og e-post er bekreftet" in page.text
    assert "Mobilnummeret brukes av flere" in page.text
