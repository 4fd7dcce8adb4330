"""Step-up authentication resumes the original request and always offers the code field."""

from __future__ import annotations

import html
import re
from datetime import timedelta
from typing import Any

import pytest
from httpx import AsyncClient

from gateway.features.login.pages.factors import APP, CODES, MOBILE, PASSKEYS
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session.csrf import csrf_token
from gateway.ui.step_up import SECURITY
from services.chassis import clock
from services.chassis.messages import Nothing
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.operations.invitations import InviteUser
from services.identity.contract.operations.step_up import SendStepUpCode, StepUp
from services.identity.contract.types.factors import FactorsView
from services.identity.contract.types.login import OpenedSession
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
STEP_UP = "/min-side/sikkerhet/bekreft"
INVITED: dict[str, Any] = {
    "greeting": "Ola <Rør>",
    "email": "ola@ror.example",
    "roles": ["applicant", "field_worker"],
}


def fields(page: str, action: str) -> list[tuple[str, str]]:
    """Return the hidden fields of the last form with this action."""
    form = page.rpartition(f'action="{action}"')[2].partition("</form>")[0]
    found = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form)
    return [(name, html.unescape(value)) for name, value in found]


def posted(page: str) -> dict[str, list[str]]:
    """Return the step-up form's hidden values, grouped by name."""
    sent: dict[str, list[str]] = {}
    for name, value in fields(page, STEP_UP):
        sent.setdefault(name, []).append(value)
    return sent


@pytest.fixture
def kari(bus: Bus) -> dict[str, str]:
    """Open a session for Kari, who last authenticated an hour ago."""
    bus.open_session("kari", KARI)
    ways_in = FactorsView(
        methods=["sms"],
        mobile_hint="*** ** 001",
        totp_since=None,
        passkeys=[],
        recovery_left=0,
        has_password=True,
        stepped_up_until=clock.now() - timedelta(hours=1),
        held_until=None,
    )
    bus.answer(GetFactors, ways_in)
    bus.answer(InviteUser, RemoteRefusal("StepUpNeeded", "forbidden"))
    return by_cookie("kari")


@pytest.mark.parametrize("form", [f"{SECURITY}/passord", APP, PASSKEYS, CODES, MOBILE])
async def test_a_sensitive_form_is_not_shown_before_the_step_up(
    client: AsyncClient, kari: dict[str, str], form: str
) -> None:
    shown = await client.get(form, headers=kari)
    assert (shown.status_code, shown.headers["location"]) == (303, f"{STEP_UP}?til={form}")


async def test_original_request_is_resubmitted_after_the_step_up(
    client: AsyncClient, bus: Bus, kari: dict[str, str]
) -> None:
    requested = await client.post("/brukere/inviter", data={**INVITED, "key": "k1"}, headers=kari)
    assert "Bekreft at det er deg" in requested.text
    bus.answer(SendStepUpCode, Nothing())
    sending = posted(requested.text)
    sent = await client.post(STEP_UP, data={**sending, "go": "send"}, headers=kari)
    bus.answer(StepUp, OpenedSession.model_construct(secret="fresh"))
    proof = {**posted(sent.text), "code": "123456"}
    proven = await client.post(STEP_UP, data=proof, headers=kari)
    assert "data-send-now" in proven.text
    again = fields(proven.text, "/brukere/inviter")
    wanted = {**INVITED, "key": "k1", "csrf": csrf_token("fresh")}
    assert {name: value for name, value in again if name != "roles"} == {
        name: value for name, value in wanted.items() if name != "roles"
    }
    assert [value for name, value in again if name == "roles"] == INVITED["roles"]


async def test_password_is_never_written_into_a_page(
    client: AsyncClient, kari: dict[str, str]
) -> None:
    sent = {**INVITED, "password": "Hemmelig passord"}
    requested = await client.post("/brukere/inviter", data=sent, headers=kari)
    assert (requested.status_code, requested.headers["location"].split("?")[0]) == (303, STEP_UP)


async def test_code_field_remains_when_a_resend_is_refused(
    client: AsyncClient, bus: Bus, kari: dict[str, str]
) -> None:
    bus.answer(SendStepUpCode, RemoteRefusal("TooManySends", "too_many", retry_after=40))
    page = await client.post(STEP_UP, data={"go": "send", "sent": "1"}, headers=kari)
    assert 'name="code"' in page.text
    assert "Prøv igjen om 40 sekunder." in page.text
