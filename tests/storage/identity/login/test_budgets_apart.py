"""Strangers use up their own messages, never those of somebody with a right password."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.identity.contract.errors import TooManySends
from services.identity.contract.operations.mobile import BeginMobileChange
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.passwords import AskPasswordReset
from services.identity.login.sweeps import send_reset_links
from services.identity.settings import identity_settings
from tests.storage.identity.desk import BERGEN, NORA, NORAS_MOBILE, SYSTEM, Desk, registration


def strangers(desk: Desk, number: int, **admin: str) -> TooManySends | None:
    """Somebody at another network address registers a made-up firm; how they are refused."""
    named = {"email": f"noen{number}@muffe.example", "mobile": f"+47999001{number:02d}", **admin}
    caller = Caller(address=f"198.51.100.{number}")
    request = registration(orgnr="312124718", admin=named).model_copy(update={"caller": caller})
    try:
        desk.ask(request)
    except TooManySends as refusal:
        return refusal
    return None


@pytest.fixture
def nora(desk: Desk) -> Desk:
    desk.firm()
    desk.person()
    return desk


def test_the_days_messages_of_strangers_are_not_those_of_logins(
    nora: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SENDS_DAY", "2")
    monkeypatch.setenv("SENDS_DAY_BEFORE_PASSWORD", "2")
    identity_settings.cache_clear()
    assert [strangers(nora, number) is None for number in range(3)] == [True, True, False]
    assert nora.log_in().secret


def test_registrations_with_somebodys_number_and_address_do_not_stop_their_codes(
    nora: Desk,
) -> None:
    refused = [strangers(nora, number, email=NORA, mobile=NORAS_MOBILE) for number in range(4)]
    assert isinstance(refused[3], TooManySends)
    assert nora.log_in().secret


def test_accounts_that_name_somebodys_number_as_their_new_one_do_not_either(nora: Desk) -> None:
    for number in range(3):
        email, mobile = f"tyv{number}@muffe.example", f"+479990012{number}"
        nora.person(email, mobile=mobile)
        thief = nora.actor(nora.log_in(email, mobile))
        nora.ask(BeginMobileChange(mobile=NORAS_MOBILE), thief)
    assert nora.log_in().secret


def test_resets_asked_by_strangers_do_not_stop_the_link_of_a_login(desk: Desk) -> None:
    desk.firm()
    desk.person(mobile=None)
    for number in range(4):
        caller = Caller(address=f"198.51.100.{number}")
        asked = AskPasswordReset(email=NORA, portal="contractor", utility=BERGEN, caller=caller)
        desk.ask(asked)
        with begin(SYSTEM) as work:
            send_reset_links(work)
        desk.later(61)
    assert len(desk.told("link_issued")) == 3
    assert desk.begin_login().next == "enrol_mobile"
    assert len(desk.told("link_issued")) == 4


def test_an_address_is_one_however_it_is_written(desk: Desk) -> None:
    written = ("ola@muffe.example", "Ola@muffe.example", "OLA@muffe.example", "ola@Muffe.Example")
    refused = [strangers(desk, number, email=email) for number, email in enumerate(written)]
    assert [refusal is None for refusal in refused] == [True, True, True, False]
