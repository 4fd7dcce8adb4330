"""Provider adapters: how each response from Twilio, Vonage and SMTP is classified."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from smtplib import SMTP
from typing import Any
from unittest.mock import Mock

import pytest
from pydantic import SecretStr

from services.chassis import clock
from services.notify.delivery.messages.rendering import Mail
from services.notify.delivery.providers.mail_tls import LoginFailed
from services.notify.delivery.providers.smtp import MailClient
from services.notify.delivery.providers.telephone import Telephone
from services.notify.delivery.providers.twilio import Twilio
from services.notify.delivery.providers.vonage import Vonage
from services.notify.delivery.rules.outcome import (
    Accepted,
    AccountFault,
    NeverSeen,
    NotTaken,
    Refused,
    Unknown,
)
from services.notify.settings import MailSettings, TwilioSettings, VonageAccount
from tests.storage.notify.outside import ACCOUNT, FROM, TOKEN, Outside
from tests.support import seeded
from tests.support.ports import free_port
from tests.support.waiting import until

HOME = "http://localhost:1"
MAIL = Mail("Vedtak i sak 1: godkjent – æøå", "Linje æ\n.\nslutt\n", "<p>Linje æ</p>" * 200)


def telephone(url: str, *, token: str = TOKEN, timeout: float = 5.0) -> Telephone:
    """Return a Twilio client for this base URL."""
    settings = TwilioSettings(
        twilio_base_url=url,
        twilio_account_sid=ACCOUNT,
        twilio_auth_token=SecretStr(token),
        twilio_from=FROM,
    )
    return Telephone([Twilio(settings, HOME, timeout=timeout)])


def second(outside: Outside, *, timeout: float = 5.0, **own: str) -> Telephone:
    """Return a Vonage client for the sandbox's account."""
    account = {**json.loads(outside.environment()["VONAGE"]), **own}
    return Telephone([Vonage(VonageAccount.model_validate(account), HOME, timeout=timeout)])


OPENED: list[MailClient] = []


@pytest.fixture(autouse=True)
def _connections_end_with_the_test() -> Iterator[None]:
    yield
    while OPENED:
        OPENED.pop().close_idle(0)


def mail_client(port: int, *, production: bool = False, connections: int = 3) -> MailClient:
    """Return a client for the mail server on this port."""
    made = MailClient(
        MailSettings(
            environment="production" if production else "sandbox",
            smtp_host="127.0.0.1",
            smtp_port=port,
            smtp_connections=connections,
            mail_from="portalen@vann.example",
        )
    )
    OPENED.append(made)
    return made


@pytest.fixture
def number() -> str:
    """A mobile number that no other test uses."""
    return seeded.mobile()


def test_sms_arrives_and_has_a_provider_id(healed: Outside, number: str) -> None:
    answer = telephone(healed.url).text(number, "Hei på deg", "d1")
    assert isinstance(answer, Accepted)
    (received,) = healed.received(number)
    assert (received["id"], received["body"]) == (answer.provider_id, "Hei på deg")


def test_call_is_placed(healed: Outside, number: str) -> None:
    answer = telephone(healed.url).ring(number, "A-7K3M9Q", "d1")
    assert isinstance(answer, Accepted)
    (received,) = healed.received(number)
    assert (received["id"], received["kind"]) == (answer.provider_id, "call")


@pytest.mark.parametrize("provider", ["twilio", "vonage"])
def test_ringing_call_can_be_cancelled(healed: Outside, number: str, provider: str) -> None:
    first, other = telephone(healed.url), second(healed)
    rings, not_its_own = (first, other) if provider == "twilio" else (other, first)
    healed.fail("call" if provider == "twilio" else "vonage", "no-answer")
    call = rings.ring(number, "A-7K3M9Q")
    assert isinstance(call, Accepted)
    until(lambda: status(healed, number) == "ringing", what="the phone")
    assert not_its_own.end_ringing(call.provider_id) == NeverSeen()
    assert isinstance(rings.end_ringing(call.provider_id), Accepted)
    assert status(healed, number) == "canceled"


def status(outside: Outside, number: str) -> str:
    """Return the status of the latest call to the number."""
    return str(outside.received(number, "call")[0]["status"])


@pytest.mark.parametrize(
    ("mode", "outcome"),
    [("429", NotTaken), ("500", Unknown), ("answer-lost", Unknown), ("accept-then-drop", Accepted)],
)
def test_twilio_failures_are_classified(
    healed: Outside, number: str, mode: str, outcome: type
) -> None:
    healed.fail("sms", mode)
    assert isinstance(telephone(healed.url).text(number, "Hei"), outcome)
    healed.fail("call", mode)
    assert isinstance(telephone(healed.url).ring(number, "A-7K3M9Q"), outcome)


def test_a_provider_that_hangs_is_given_up_with_an_unknown_outcome(
    healed: Outside, number: str
) -> None:
    healed.fail("sms", "hang")
    assert isinstance(telephone(healed.url, timeout=0.3).text(number, "Hei"), Unknown)


def test_unreachable_provider_counts_as_not_accepted(number: str) -> None:
    nowhere = f"http://127.0.0.1:{free_port()}"
    assert telephone(nowhere).text(number, "Hei") == NotTaken("not reached")


def test_invalid_number_is_rejected_permanently(healed: Outside) -> None:
    assert telephone(healed.url).text("12", "Hei") == Refused("twilio 21211")


def test_sms_is_found_by_its_body_after_a_lost_response(healed: Outside, number: str) -> None:
    provider = telephone(healed.url)
    before = provider.text(number, "Samme ord")
    assert isinstance(before, Accepted)
    healed.fail("sms", "answer-lost", count=1)
    assert isinstance(provider.text(number, "Samme ord"), Unknown)
    found = provider.find(number, "Samme ord", frozenset({before.provider_id}))
    assert isinstance(found, Accepted)
    names = frozenset({before.provider_id, found.provider_id})
    assert provider.find(number, "Samme ord", names) == NeverSeen()
    assert provider.find(number, "Andre ord", frozenset()) == NeverSeen()
    assert isinstance(provider.status_of(found.provider_id), Accepted)
    assert provider.status_of("SM" + "0" * 32) == NeverSeen()


def test_the_second_provider_carries_a_text_and_a_call(healed: Outside, number: str) -> None:
    text = second(healed).text(number, "Hei på deg", "d1")
    call = second(healed).ring(number, "A-7K3M9Q", "d2")
    assert isinstance(text, Accepted)
    assert isinstance(call, Accepted)
    rung, written = healed.received(number)
    assert (written["id"], written["body"]) == (text.provider_id, "Hei på deg")
    assert (rung["id"], rung["kind"], rung["carrier"]) == (call.provider_id, "call", "vonage")


@pytest.mark.parametrize(
    ("mode", "outcome"),
    [("429", NotTaken), ("500", Unknown), ("hang", Unknown), ("answer-lost", Unknown)],
)
def test_vonage_failures_are_classified(
    healed: Outside, number: str, mode: str, outcome: type
) -> None:
    healed.fail("vonage", mode)
    vonage = second(healed, timeout=0.5 if mode == "hang" else 5.0)
    assert isinstance(vonage.text(number, "Hei"), outcome)


def test_vonage_rejections_match_twilios(healed: Outside, number: str) -> None:
    assert second(healed).text("12", "Hei") == Refused("vonage 422")
    nowhere = f"http://127.0.0.1:{free_port()}"
    assert second(healed, url=nowhere).text(number, "Hei") == NotTaken("not reached")


@pytest.mark.parametrize("reads_ahead", [True, False])
def test_an_email_arrives_as_it_was_written(
    healed: Outside, number: str, monkeypatch: pytest.MonkeyPatch, reads_ahead: bool
) -> None:
    monkeypatch.setattr(SMTP, "has_extn", lambda _, name: name == "pipelining" and reads_ahead)
    to = f"{number[1:]}@muffe.example"
    answer = mail_client(healed.smtp_port).send(to, MAIL, delivery_id="d1", sender="Vann, øst")
    assert isinstance(answer, Accepted)
    (received,) = healed.received(to)
    assert received["subject"] == MAIL.subject
    assert received["body"].replace("\r\n", "\n") == MAIL.text
    assert received["html"].strip() == MAIL.html
    assert "Vann, øst" in received["from"]


@pytest.fixture
def connections(monkeypatch: pytest.MonkeyPatch) -> list[SMTP]:
    """Every SMTP connection, in the order opened."""
    opened: list[SMTP] = []

    def connect(*where: Any, **how: Any) -> SMTP:
        opened.append(SMTP(*where, **how))
        return opened[-1]

    monkeypatch.setattr("services.notify.delivery.providers.smtp_session.smtplib.SMTP", connect)
    return opened


def test_mails_that_follow_each_other_share_a_connection(
    healed: Outside, number: str, connections: list[SMTP]
) -> None:
    office, to = mail_client(healed.smtp_port), f"{number[1:]}@muffe.example"
    for each in ("d1", "d2", "d3"):
        assert isinstance(office.send(to, MAIL, delivery_id=each, sender="Vann"), Accepted)
    assert len(connections) == 1
    assert len(healed.received(to)) == 3
    office.close_idle(0)
    assert isinstance(office.send(to, MAIL, delivery_id="d4", sender="Vann"), Accepted)
    assert len(connections) == 2


def test_concurrent_mails_stay_within_the_configured_connections(
    healed: Outside, number: str, connections: list[SMTP]
) -> None:
    office, to = mail_client(healed.smtp_port, connections=1), f"{number[1:]}@muffe.example"
    with ThreadPoolExecutor(3) as workers:
        for each in ("d1", "d2", "d3"):
            workers.submit(office.send, to, MAIL, delivery_id=each, sender="Vann")
    assert (len(connections), len(healed.received(to))) == (1, 3)


def test_closed_connection_loses_no_mail(
    healed: Outside, number: str, connections: list[SMTP]
) -> None:
    office, to = mail_client(healed.smtp_port), f"{number[1:]}@muffe.example"
    assert isinstance(office.send(to, MAIL, delivery_id="d1", sender="Vann"), Accepted)
    connections[0].close()
    assert isinstance(office.send(to, MAIL, delivery_id="d2", sender="Vann"), Accepted)
    assert len(healed.received(to)) == 2


def test_rejected_mail_does_not_affect_the_next(
    healed: Outside, number: str, connections: list[SMTP]
) -> None:
    office, to = mail_client(healed.smtp_port), f"{number[1:]}@muffe.example"
    healed.fail("smtp", "500", count=1)
    assert isinstance(office.send(to, MAIL, delivery_id="d1", sender="Vann"), Refused)
    assert isinstance(office.send(to, MAIL, delivery_id="d2", sender="Vann"), Accepted)
    assert len(connections) == 2


@pytest.mark.parametrize(
    ("mode", "outcome"),
    [
        ("429", NotTaken),
        ("500", Refused),
        ("accept-then-drop", Accepted),
        ("undelivered", Refused),
        ("failed", AccountFault),
    ],
)
def test_smtp_failures_are_classified(healed: Outside, mode: str, outcome: type) -> None:
    healed.fail("smtp", mode)
    office = mail_client(healed.smtp_port)
    answer = office.send("en@muffe.example", MAIL, delivery_id="d1", sender="Vann")
    assert isinstance(answer, outcome)


def test_smtp_timeout_after_data_is_an_unknown_outcome(
    healed: Outside, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("services.notify.delivery.providers.smtp_session.TIMEOUT_SECONDS", 0.5)
    healed.fail("smtp", "hang")
    office = mail_client(healed.smtp_port)
    answer = office.send("en@muffe.example", MAIL, delivery_id="d1", sender="Vann")
    assert isinstance(answer, Unknown)


def test_unreachable_mail_server_counts_as_not_accepted() -> None:
    answer = mail_client(free_port()).send("en@muffe.example", MAIL, delivery_id="d", sender="V")
    assert answer == NotTaken("not reached")


def test_in_production_nothing_is_sent_without_encryption(healed: Outside, number: str) -> None:
    to = f"{number[1:]}@muffe.example"
    office = mail_client(healed.smtp_port, production=True)
    answer = office.send(to, MAIL, delivery_id="d1", sender="Vann")
    assert answer == AccountFault("no encryption", "SMTP_TLS")
    assert healed.received(to) == []


@pytest.mark.parametrize("to", ["en\r\nRCPT TO:<to@muffe.example>", "æøå@muffe.example"])
def test_unencodable_address_is_rejected(healed: Outside, to: str) -> None:
    answer = mail_client(healed.smtp_port).send(to, MAIL, delivery_id="d1", sender="Vann")
    assert answer == Refused("not an address", bad_address=True)


def test_subject_with_a_line_break_is_rejected(healed: Outside) -> None:
    office, mail = (
        mail_client(healed.smtp_port),
        replace(MAIL, subject="Sak\nBcc: to@muffe.example"),
    )
    assert isinstance(office.send("en@muffe.example", mail, delivery_id="d1", sender="V"), Refused)


def test_norwegian_domain_is_idna_encoded(healed: Outside, number: str) -> None:
    office = mail_client(healed.smtp_port)
    to = f"{number[1:]}@rør.example"
    assert isinstance(office.send(to, MAIL, delivery_id="d1", sender="Vann"), Accepted)
    assert len(healed.received(f"{number[1:]}@xn--rr-lka.example")) == 1


def test_mail_carries_the_unsubscribe_header_when_given(healed: Outside, number: str) -> None:
    stop, to = "https://vann.example/nyheter/avslutt/abc", f"{number[1:]}@muffe.example"
    office = mail_client(healed.smtp_port)
    for mail in (MAIL, replace(MAIL, stop=stop)):
        office.send(to, mail, delivery_id="d1", sender="Vann")
    assert [received["stop"] for received in healed.received(to)] == [stop, ""]


def test_settings_repr_contains_no_secret(tmp_path: Path) -> None:
    del tmp_path
    shown = repr(TwilioSettings(twilio_auth_token=SecretStr("the-token")))
    assert "the-token" not in shown


def test_a_rejected_smtp_login_is_not_repeated_at_once(monkeypatch):
    fault = AccountFault("535 5.7.8", "SMTP_PASSWORD")
    log_in = Mock(side_effect=LoginFailed(fault))
    monkeypatch.setattr("services.notify.delivery.providers.smtp.open_session", log_in)
    client, now = mail_client(1), clock.now()
    for seconds, logins in ((0, 1), (4, 1), (6, 2)):
        monkeypatch.setattr(clock, "now", Mock(return_value=now + timedelta(seconds=seconds)))
        assert client.send("ola@firma.example", MAIL, delivery_id="d1", sender="Vann") == fault
        assert log_in.call_count == logins
