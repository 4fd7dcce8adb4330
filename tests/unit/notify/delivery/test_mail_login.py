"""Logins to the mail servers, with scripted replies: OAuth tokens and TLS failures."""

from __future__ import annotations

import imaplib
import smtplib
import ssl
from collections.abc import Iterator
from datetime import timedelta
from unittest.mock import Mock

import pytest
from pydantic import SecretStr

from services.chassis import clock, http_client
from services.notify.delivery.providers import mail_oauth
from services.notify.delivery.providers.imap import open_inbox
from services.notify.delivery.providers.mail_tls import LoginFailed
from services.notify.delivery.providers.smtp_session import open_session
from services.notify.delivery.rules.outcome import AccountFault, NotTaken
from services.notify.settings import MailboxAccount, MailSettings, OAuthClient

SETTINGS = MailSettings(
    environment="sandbox",
    smtp_host="smtp.vann.example",
    smtp_user="portal",
    mail_oauth=OAuthClient(token_url="https://login.vann.example/token"),
)


@pytest.fixture
def issuer(monkeypatch: pytest.MonkeyPatch) -> Iterator[Mock]:
    """The token endpoint. Its tokens last an hour."""
    token = b'{"access_token": "token", "expires_in": 3600}'
    request = Mock(return_value=Mock(status_code=200, content=token))
    monkeypatch.setattr(http_client, "request", request)
    yield request
    mail_oauth.discard_token(SETTINGS)


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """An SMTP server that accepts every login."""
    made = Mock(esmtp_features={"auth": "PLAIN XOAUTH2"})
    made.docmd.side_effect = lambda command, *_: (334 if command == "AUTH" else 235, b"")
    monkeypatch.setattr(smtplib, "SMTP", Mock(return_value=made))
    return made


def test_token_is_renewed_five_minutes_before_it_expires(issuer, server, monkeypatch):
    now = clock.now()
    for minutes, issued in ((0, 1), (54, 1), (56, 2)):
        monkeypatch.setattr(clock, "now", Mock(return_value=now + timedelta(minutes=minutes)))
        open_session(SETTINGS)
        assert issuer.call_count == issued


def test_rejected_token_is_not_used_again(issuer, server):
    server.docmd.side_effect = lambda *_: (535, b"5.7.8 Authentication failed")
    for _ in range(2):
        with pytest.raises(LoginFailed):
            open_session(SETTINGS)
    assert issuer.call_count == 2


def test_password_takes_precedence_over_oauth(issuer, server):
    open_session(SETTINGS.model_copy(update={"smtp_password": SecretStr("secret")}))
    server.docmd.assert_any_call("AUTH", "PLAIN")
    issuer.assert_not_called()


@pytest.mark.parametrize(
    ("status", "body", "outcome"),
    [
        (429, b"", NotTaken("not reached")),
        (500, b"", NotTaken("not reached")),
        (401, b'{"error_codes": [7000222]}', AccountFault("secret expired", "MAIL_OAUTH")),
        (401, b'{"error_codes": [7000215]}', AccountFault("oauth AADSTS7000215", "MAIL_OAUTH")),
    ],
)
def test_token_errors_are_outages_or_account_faults(issuer, server, status, body, outcome):
    issuer.return_value = Mock(status_code=status, content=body)
    with pytest.raises(LoginFailed) as failure:
        open_session(SETTINGS)
    assert failure.value.outcome == outcome


@pytest.mark.parametrize(
    ("error", "outcome"),
    [
        (ssl.SSLEOFError, NotTaken("not reached")),
        (ssl.SSLError, AccountFault("no encryption", "SMTP_TLS")),
    ],
)
def test_failed_handshake_is_an_account_fault_unless_it_was_broken_off(server, error, outcome):
    server.starttls.side_effect = error
    with pytest.raises(LoginFailed) as failure:
        open_session(MailSettings(smtp_tls="starttls"))
    assert failure.value.outcome == outcome


def test_imap_server_without_starttls_gets_no_password(monkeypatch):
    imap = Mock(error=imaplib.IMAP4.error, abort=imaplib.IMAP4.abort)
    imap().starttls.side_effect = imaplib.IMAP4.abort("TLS not supported by server")
    monkeypatch.setattr(imaplib, "IMAP4", imap)
    account = MailboxAccount(host="imap.vann.example", encrypted=False)
    with (
        pytest.raises(LoginFailed) as failure,
        open_inbox(account, MailSettings(environment="production")),
    ):
        pass
    assert failure.value.outcome == AccountFault("no encryption", "INBOX")
    imap().login.assert_not_called()
