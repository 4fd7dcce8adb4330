"""The notify process against Postfix and Dovecot, in real time. Runs in `make proofs` only."""

from __future__ import annotations

import json
import os
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from threading import Event

import httpx
import pytest
from sqlalchemy import text

from deploy.local.description import Description
from deploy.local.testbed import Testbed
from services.chassis import clock
from services.chassis.db.transaction import begin
from tests.storage.conftest import clear_settings
from tests.storage.notify.delivery.test_account_faults import addresses, queue
from tests.storage.notify.driver import SYSTEM
from tests.support.servers.mail import PASSWORD, MailServers
from tests.support.waiting import until

SECONDS = int(os.environ.get("MAIL_OUTAGE_SECONDS", "600"))
ALARM = 'provider_account_fault{account="email",setting="SMTP_PASSWORD"} 1.0'
BOUNCED = "SELECT count(*) FROM outbox WHERE type = 'address_bounced.v1'"
pytestmark = [pytest.mark.timeout(SECONDS + 600), pytest.mark.proof]


@pytest.fixture
def system(monkeypatch: pytest.MonkeyPatch) -> Iterator[Description]:
    """An instance of notify alone, whose database this process can write to."""
    with Testbed(only=("notify",), seed=False) as testbed:
        environment = json.loads(Path(testbed.here.environment_file).read_text())["notify"]
        for name, value in environment.items():
            monkeypatch.setenv(name, value)
        clear_settings()
        yield testbed.here
        clear_settings()


def restart(system: Description, environment: dict[str, str]) -> None:
    system.control.stop("notify")
    system.control.start("notify", environment)
    system.control.wait_ready("notify")


def rows(query: str) -> list[tuple[object, ...]]:
    with begin(SYSTEM) as work:
        return [tuple(row) for row in work.session.execute(text(query))]


def states() -> list[tuple[object, ...]]:
    return rows("SELECT state, attempts, count(*) FROM delivery GROUP BY 1, 2")


def is_alarm_raised(system: Description) -> bool:
    return ALARM in httpx.get(f"http://127.0.0.1:{system.metrics_ports['notify']}/metrics").text


def test_the_process_sends_and_reads_a_bounce_with_oauth(
    system: Description, mail_server: MailServers
) -> None:
    """Covers OAuth over TLS in the real process, where eventlet replaces the `ssl` module."""
    restart(system, mail_server.environment(oauth=True, implicit_tls=True))
    queue(["gone@muffe.example"])
    until(lambda: states() == [("failed", 1, 1)], within=60, what="the bounce")
    assert rows("SELECT problem FROM delivery") == [("smtp 5.1.1",)]
    restart(system, mail_server.environment() | {"MAIL_CA": ""})
    queue(["nora@muffe.example"])
    faults = "SELECT account, setting FROM account_fault ORDER BY 1"
    expected = [("email", "MAIL_CA"), ("inbox", "MAIL_CA")]
    until(lambda: rows(faults) == expected, within=60, what="the untrusted certificate")


def test_500_mails_wait_while_the_password_is_wrong_and_then_each_leaves_once(
    system: Description, mail_server: MailServers, capsys: pytest.CaptureFixture[str]
) -> None:
    failed_before = mail_server.log("postfix").count("authentication failed")
    mail_server.set_password("changed")
    restart(system, mail_server.environment())
    everybody = queue(addresses(250)) + queue(addresses(250, "liste"), "bulk")
    Event().wait(SECONDS)
    until(lambda: states() == [("waiting", 0, 500)], what="all mails waiting")
    assert (mail_server.received(), is_alarm_raised(system)) == ([], True)
    logins = mail_server.log("postfix").count("authentication failed") - failed_before
    assert logins <= 7 + SECONDS / 120

    mail_server.set_password(PASSWORD)
    fixed_at = clock.monotonic()
    until(lambda: states() == [("sent", 1, 500)], within=300, what="all mails sent")
    seconds = clock.monotonic() - fixed_at
    until(lambda: not is_alarm_raised(system), within=60, what="the end of the alarm")
    until(lambda: len(mail_server.received()) >= len(everybody), within=60, what="all mails")
    assert Counter(each["To"] for each in mail_server.received()) == Counter(everybody)
    assert rows(BOUNCED) == [(0,)]
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {logins} failed SMTP logins in {SECONDS} s; "
            f"all 500 mails were sent {seconds:.0f} s after the fix\n"
        )
