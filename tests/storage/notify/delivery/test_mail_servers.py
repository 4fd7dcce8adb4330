"""Notify against real Postfix and Dovecot."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack

import pytest

from services.notify import settings
from services.notify.contract.operations.deliveries import ListDeliveries
from services.notify.delivery import lanes
from services.notify.delivery.inbound import mailbox
from services.notify.delivery.providers import mail_oauth
from services.notify.delivery.providers.smtp import MailClient
from tests.storage.notify.delivery.test_account_faults import alarm, queue, wait
from tests.storage.notify.driver import Driver, staff
from tests.support import seeded
from tests.support.servers.mail import MailServers
from tests.support.servers.mail_tokens import EXPIRED_SECRET
from tests.support.waiting import until

Configure = Callable[[dict[str, str]], None]


def changed(environment: dict[str, str], setting: str, **keys: object) -> dict[str, str]:
    """Return the environment with other keys in one JSON setting."""
    return {**environment, setting: json.dumps(json.loads(environment[setting]) | keys)}


def clear_mail_settings() -> None:
    settings.mail_settings.cache_clear()
    settings.mailbox.cache_clear()
    mail_oauth.discard_token(settings.MailSettings())


@pytest.fixture
def configure(driver: Driver, monkeypatch: pytest.MonkeyPatch) -> Iterator[Configure]:
    """A function that applies new settings to notify, as a restart would."""
    with ExitStack() as stack:
        stack.callback(clear_mail_settings)

        def restart(environment: dict[str, str]) -> None:
            for name, value in environment.items():
                monkeypatch.setenv(name, value)
            clear_mail_settings()
            office = MailClient(settings.mail_settings())
            stack.callback(office.close_idle, 0)
            monkeypatch.setattr(lanes, "mail_client", lambda: office)

        yield restart


def send(driver: Driver, name: str = "nora", domain: str = "muffe.example") -> str:
    """Send one mail to a new address, and return the address."""
    [to] = queue([f"{name}.{seeded.identifier()}@{domain}"])
    driver.deliver()
    return to


def faults(driver: Driver) -> list[tuple[str, str, str]]:
    shown = driver.request(ListDeliveries(), staff("administrator")).faults
    return [(each.account, each.setting, each.problem) for each in shown]


@pytest.mark.parametrize("implicit_tls", [False, True], ids=["starttls", "implicit"])
@pytest.mark.parametrize("oauth", [False, True], ids=["password", "xoauth2"])
def test_a_mail_arrives_and_its_reply_is_read(
    driver: Driver, mail_server: MailServers, configure: Configure, oauth: bool, implicit_tls: bool
) -> None:
    configure(mail_server.environment(oauth=oauth, implicit_tls=implicit_tls))
    to = send(driver)
    assert driver.delivery().state == "sent"
    [letter] = until(lambda: mail_server.received(to))
    assert "with ESMTPSA" in letter["Received"], "encrypted and authenticated (RFC 3848)"
    mail_server.reply(letter, "Takk!")
    assert until(mailbox.read_inbox) == 1
    assert mailbox.read_inbox() == 0


def test_a_real_bounce_marks_the_address(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(mail_server.environment())
    to = send(driver, "gone")
    assert driver.delivery().state == "sent"
    until(mailbox.read_inbox)
    assert (driver.delivery().state, driver.delivery().problem) == ("failed", "smtp 5.1.1")
    assert [each["email"] for each in driver.emitted("address_bounced")] == [to]


def test_an_unknown_recipient_is_marked_and_pauses_nothing(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(mail_server.environment())
    to = send(driver, "unknown")
    assert [each["email"] for each in driver.emitted("address_bounced")] == [to]
    assert (driver.delivery().problem, faults(driver)) == ("smtp 550 5.1.1", [])


@pytest.mark.parametrize(
    ("wrong", "setting", "problem"),
    [
        ({"SMTP_PASSWORD": "wrong"}, "SMTP_PASSWORD", "smtp 535 5.7.8"),
        ({"SMTP_USER": "", "MAIL_FROM": "a@vann.example"}, "SMTP_USER", "smtp 554 5.7.1"),
        ({"MAIL_FROM": "annen@vann.example"}, "MAIL_FROM", "smtp 553 5.7.1"),
        ({"MAIL_FROM": "blåbær@vann.example"}, "MAIL_FROM", "not an address"),
        ({"MAIL_CA": ""}, "MAIL_CA", "certificate not trusted"),
        ({"SMTP_HOST": "127.0.0.1"}, "SMTP_HOST", "certificate for another name"),
        ({"SMTP_TLS": "implicit"}, "SMTP_TLS", "no encryption"),
    ],
)
def test_mail_is_held_by_a_wrong_setting_and_sent_after_the_fix(
    driver: Driver,
    mail_server: MailServers,
    configure: Configure,
    *,
    wrong: dict[str, str],
    setting: str,
    problem: str,
) -> None:
    configure(mail_server.environment() | wrong)
    to = send(driver)
    assert (driver.delivery().state, driver.emitted("address_bounced")) == ("waiting", [])
    assert faults(driver) == [("email", setting, problem)]
    configure(mail_server.environment())
    wait(driver, 30)
    assert (driver.delivery().state, driver.delivery().attempts, faults(driver)) == ("sent", 1, [])
    assert len(until(lambda: mail_server.received(to))) == 1


def test_relay_denied_is_our_fault(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(mail_server.environment())
    send(driver, domain="muffe.invalid")
    assert faults(driver) == [("email", "SMTP_USER", "smtp 554 5.7.1")]
    assert driver.emitted("address_bounced") == []


def test_a_token_is_cached_and_renewed_before_it_expires(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(mail_server.environment(oauth=True))
    send(driver)
    issued = mail_server.tokens.issued
    mailbox.read_inbox()
    assert mail_server.tokens.issued == issued
    driver.later(minutes=56)
    mailbox.read_inbox()
    assert (mail_server.tokens.issued, faults(driver)) == (issued + 1, [])


def test_a_revoked_token_is_replaced_at_the_next_probe(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(mail_server.environment(oauth=True))
    mailbox.read_inbox()
    mail_server.tokens.valid.clear()
    send(driver)
    assert faults(driver) == [("email", "MAIL_OAUTH", "smtp 535 5.7.8")]
    wait(driver, 30)
    assert (driver.delivery().state, faults(driver)) == ("sent", [])


def test_an_expired_client_secret_is_named_for_both_protocols(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(
        changed(mail_server.environment(oauth=True), "MAIL_OAUTH", client_secret=EXPIRED_SECRET)
    )
    send(driver)
    mailbox.read_inbox()
    assert faults(driver) == [(each, "MAIL_OAUTH", "secret expired") for each in ("email", "inbox")]


def test_an_unavailable_token_server_is_no_fault_of_the_account(
    driver: Driver, mail_server: MailServers, configure: Configure, monkeypatch: pytest.MonkeyPatch
) -> None:
    configure(mail_server.environment(oauth=True))
    monkeypatch.setattr(mail_server.tokens, "is_down", True)
    send(driver)
    assert (driver.delivery().state, faults(driver)) == ("waiting", [])


@pytest.mark.parametrize(
    ("ca", "host", "setting"),
    [({"MAIL_CA": ""}, "localhost", "MAIL_CA"), ({}, "127.0.0.1", "INBOX")],
)
def test_imap_does_not_log_in_behind_a_wrong_certificate(
    driver: Driver,
    mail_server: MailServers,
    configure: Configure,
    *,
    ca: dict[str, str],
    host: str,
    setting: str,
) -> None:
    configure(changed(mail_server.environment() | ca, "INBOX", host=host))
    mailbox.read_inbox()
    [(account, named, problem)] = faults(driver)
    assert (account, named, problem.split()[0]) == ("inbox", setting, "certificate")


def test_a_wrong_imap_password_raises_the_alarm_and_does_not_pause_mail(
    driver: Driver, mail_server: MailServers, configure: Configure
) -> None:
    configure(changed(mail_server.environment(), "INBOX", password="wrong"))
    mailbox.read_inbox()
    assert alarm("inbox", "INBOX") == 1
    send(driver)
    assert driver.delivery().state == "sent"
    configure(mail_server.environment())
    mailbox.read_inbox()
    assert alarm("inbox", "INBOX") == 1, "the next login waits for its probe"
    driver.later(seconds=16)
    mailbox.read_inbox()
    assert alarm("inbox", "INBOX") is None
