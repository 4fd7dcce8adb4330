"""The mail checks, against Postfix and Dovecot."""

from __future__ import annotations

import json
from contextlib import closing

import pytest

from deploy.doctor.checks.mail import _needs_send_as
from deploy.sandbox.settings import Inbox
from services.notify.settings import MailSettings
from tests.support.ports import free_port
from tests.support.servers.mail import ADDRESS, PASSWORD
from tests.support.servers.mail_tokens import CLIENT_SECRET, EXPIRED_SECRET
from tests.unit.doctor.support import doctor
from tests.unit.sandbox.outside import Sandbox


def planted(servers, changes):
    """Return the mail servers' environment with `changes` applied.

    A name such as `INBOX.port` changes one key of a JSON setting. A port may be given by its name
    in `servers.ports`.
    """
    environment = servers.environment(oauth=any(name.startswith("MAIL_OAUTH") for name in changes))
    ports = {**servers.ports, "closed": free_port()}
    for name, given in changes.items():
        setting, _, key = name.partition(".")
        value = ports.get(given, given)
        own = json.dumps(json.loads(environment[setting]) | {key: value}) if key else str(value)
        environment[setting] = own
    return environment


@pytest.mark.parametrize("check", ["smtp", "imap"])
@pytest.mark.parametrize("oauth", [False, True])
def test_correct_settings_pass_and_send_nothing(mail_server, check, oauth):
    queued = mail_server.log("postfix").count("message-id=")
    assert doctor(check, mail_server.environment(oauth=oauth)) == ("ok", "")
    assert mail_server.log("postfix").count("message-id=") == queued


def test_imap_is_encrypted_with_starttls_in_production(mail_server):
    plain = {"INBOX.port": "imap", "INBOX.encrypted": False}
    assert doctor("imap", planted(mail_server, plain)) == ("ok", "")
    assert "MAIL_CA" in doctor("imap", planted(mail_server, plain | {"MAIL_CA": ""}))[1]


@pytest.mark.parametrize(
    ("check", "changes", "advice"),
    [
        ("smtp", {"SMTP_PORT": "closed"}, "Check SMTP_HOST, SMTP_PORT"),
        ("smtp", {"SMTP_PORT": "mx"}, "SMTP_TLS"),
        ("smtp", {"SMTP_HOST": "127.0.0.1"}, "Set SMTP_HOST to a name"),
        ("smtp", {"MAIL_CA": ""}, "in MAIL_CA"),
        ("smtp", {"MAIL_CA": "no certificate"}, "MAIL_CA is not"),
        ("smtp", {"SMTP_PASSWORD": "wrong"}, "(535 5.7.8). Correct SMTP_USER and SMTP_PASSWORD"),
        ("smtp", {"SMTP_USER": "", "MAIL_FROM": "a@vann.example"}, "Set SMTP_USER"),
        ("smtp", {"MAIL_FROM": "annen@vann.example"}, "may not send as MAIL_FROM"),
        ("smtp", {"MAIL_FROM": "portalen"}, "MAIL_FROM is not"),
        ("smtp", {"MAIL_OAUTH.client_secret": EXPIRED_SECRET}, "has expired"),
        ("smtp", {"MAIL_OAUTH.client_id": "other"}, "AADSTS700016"),
        ("smtp", {"MAIL_OAUTH.token_url": "http://localhost/token"}, "MAIL_OAUTH.token_url"),
        (
            "smtp",
            {"MAIL_OAUTH.client_secret": CLIENT_SECRET, "SMTP_USER": "a@vann.example"},
            "SMTP.SendAsApp",
        ),
        ("imap", {"INBOX.port": "closed"}, "host and port in INBOX"),
        ("imap", {"INBOX.port": "imap"}, '"encrypted"'),
        ("imap", {"INBOX.password": "wrong"}, "user and password in INBOX"),
        (
            "imap",
            {"MAIL_OAUTH.client_secret": CLIENT_SECRET, "INBOX.user": "a@vann.example"},
            "IMAP.AccessAsApp",
        ),
    ],
)
def test_a_misconfiguration_is_named(mail_server, check, changes, advice):
    state, output = doctor(check, planted(mail_server, changes))
    assert state == "failed"
    assert advice in output
    assert not any(secret in output for secret in (PASSWORD, CLIENT_SECRET, EXPIRED_SECRET))


def test_the_sandbox_passes_and_its_mailbox_is_left_unchanged():
    with closing(Sandbox(inbox=Inbox(port=0, user="portal", password="secret"))) as sandbox:
        mailbox = sandbox.ports.world.portal_mailbox
        mailbox.deliver(b"Subject: Hei\n\n").flags.add("\\Deleted")
        inbox = {"host": "127.0.0.1", "port": sandbox.ports.imap_port, "encrypted": False}
        login = json.dumps({**inbox, "user": "portal", "password": "secret"})
        assert doctor("imap", {"ENVIRONMENT": "sandbox", "INBOX": login}) == ("ok", "")
        assert len(mailbox.mails) == 1
        assert "could not be encrypted" in doctor("imap", {"INBOX": login})[1], "in production"


def test_a_site_without_a_mailbox_is_warned():
    state, output = doctor("imap", {"INBOX": "{}"})
    assert (state, "Set INBOX" in output) == ("warning", True)


def test_the_send_as_right_at_exchange_online_cannot_be_confirmed():
    account = {"smtp_host": "smtp.office365.com", "smtp_user": ADDRESS}
    assert _needs_send_as(MailSettings(**account, mail_from="annen@vann.example"))
    assert not _needs_send_as(MailSettings(**account, mail_from=ADDRESS.upper()))
