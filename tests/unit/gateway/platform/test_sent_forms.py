"""Posted forms: idempotency across logins, the cookie that lists accepted forms, and GETs."""

from __future__ import annotations

import pytest
from httpx import AsyncClient, Response

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.overview import DropView
from services.chassis.messages import Nothing
from services.identity.contract.operations.invitations import BeginJoining
from services.identity.contract.types.invitations import JoiningStep
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
NEXT_PAGE = "/saker/ny?type=RORM"
"""A page that needs no reply from a service."""
FORM = "019b2c6e-form"


@pytest.fixture(autouse=True)
def _kari(bus: Bus) -> None:
    for secret in ("first", "second"):
        bus.open_session(secret, KARI.model_copy(update={"session_id": secret}))
    bus.answer(DropView, Nothing())


async def send(client: AsyncClient, session: str = "first", **more: str) -> Response:
    """Post a form with its idempotency key and the session's CSRF token."""
    headers = by_cookie(session)
    values = {"key": FORM, "csrf": headers["X-CSRF-Token"], "back": "/saker", **more}
    return await client.post("/visninger/view-1/slett", data=values, headers=headers)


async def test_the_same_form_in_a_new_session_is_the_same_request(
    client: AsyncClient, bus: Bus
) -> None:
    for secret in ("first", "second"):
        assert (await send(client, secret)).status_code == 303
    await send(client, back="/")
    keys = [requested.key for requested in bus.of(DropView)]
    assert keys[0] == keys[1] != keys[2]


async def test_cookie_lists_the_accepted_forms(client: AsyncClient, bus: Bus) -> None:
    taken = (await send(client)).headers["set-cookie"]
    assert taken.startswith(f"__Host-taken={FORM};")
    assert "Secure" in taken
    assert "HttpOnly" not in taken
    bus.answer(DropView, RemoteRefusal("ViewNotFound", "not_found"))
    assert "set-cookie" not in (await send(client)).headers
    bus.answer(DropView, Nothing())
    assert "elsewhere" not in (await send(client, key="x; Domain=elsewhere")).headers["set-cookie"]


async def test_form_counts_as_accepted_when_the_next_step_renders_directly(
    client: AsyncClient, bus: Bus
) -> None:
    bus.answer(BeginJoining, JoiningStep(hint="*** ** 837", resend_after=60, warnings=[]))
    fields = {"key": FORM, "name": "Kari", "mobile": "90000011", "password": "et langt passord"}
    code_page = await client.post("/invitasjon/x", data=fields)
    assert "Skriv inn koden" in code_page.text
    assert f"__Host-taken={FORM};" in code_page.headers["set-cookie"]


async def test_cookie_is_set_on_the_next_page_after_a_lost_response(
    client: AsyncClient,
) -> None:
    await send(client)
    client.cookies.clear()
    missed = await client.get(NEXT_PAGE, headers=by_cookie("second"))
    assert "__Host-taken" not in missed.headers.get("set-cookie", ""), "it was another's"
    part = await client.get(NEXT_PAGE, headers={**by_cookie("first"), "HX-Request": "true"})
    assert "set-cookie" not in part.headers, "the page may be left before the part arrives"
    reported = await client.get(NEXT_PAGE, headers=by_cookie("first"))
    assert reported.headers["set-cookie"].startswith(f"__Host-taken={FORM};")
    once = await client.get(NEXT_PAGE, headers=by_cookie("first"))
    assert "set-cookie" not in once.headers


async def test_cookie_lists_only_the_latest_forms(client: AsyncClient) -> None:
    client.cookies.clear()
    headers = by_cookie("first")
    headers["Cookie"] += "; __Host-taken=a.b.c.<d>.e.f"
    answer = await client.post("/visninger/v/slett", data={"key": "g"}, headers=headers)
    assert answer.headers["set-cookie"].startswith("__Host-taken=b.c.e.f.g;")
    again = await client.post("/visninger/v/slett", data={"key": "f"}, headers=headers)
    assert again.headers["set-cookie"].startswith("__Host-taken=b.c.e.f.g;"), "each is named once"


@pytest.mark.parametrize(
    ("sent_to", "page"),
    [
        ("/saker/case-1/send-inn", "/saker/case-1"),
        ("/saker/case-1/foretak/party-1/avslutt", "/saker/case-1"),
        ("/min-side/okter/session-1/avslutt", "/min-side"),
        ("/visninger/view-1/slett", "/"),
    ],
)
async def test_get_on_a_form_url_redirects_to_its_page(
    client: AsyncClient, sent_to: str, page: str
) -> None:
    answer = await client.get(sent_to, headers=by_cookie("first"))
    assert (answer.status_code, answer.headers["location"]) == (303, page)


async def test_post_to_a_page_without_a_form_is_refused(client: AsyncClient) -> None:
    assert (await client.post("/kalender", headers=by_cookie("first"))).status_code == 405
