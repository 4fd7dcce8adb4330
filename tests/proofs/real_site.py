"""A testbed that uses the same servers as a production site, all on loopback."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

import httpx

from deploy.local import conda
from deploy.local.description import Description
from deploy.local.paths import ROOT
from deploy.local.ports import is_free
from deploy.local.processes import PROCESSES
from deploy.local.testbed import Testbed
from gateway.settings import Portal
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support.servers.caddy import Caddy
from tests.support.servers.daemon import conda_program
from tests.support.servers.mail import MailServers, mail_servers
from tests.support.servers.seaweedfs import SeaweedFS
from tests.support.waiting import until

HTTPS = 443
"""Caddy omits the port when it asks the gateway about a host, so only 443 works."""
PUBLIC_URL, OPERATOR_URL = "https://localhost", "https://operator.localhost"
IMAGE_DEFAULTS = "loopback_users.guest = false\nlog.console = true\n"
"""The settings that RabbitMQ's image applies before compose.conf."""


@dataclass(frozen=True)
class RealSite:
    """The running site. `changes` overrides the demo's settings in every process."""

    testbed: Description
    caddy: Caddy
    store: SeaweedFS
    mail: MailServers
    changes: Mapping[str, str]

    def visitor(self, portal: Portal = "contractor", address: str = "127.0.0.1") -> Visitor:
        """A user whose API requests go through Caddy."""
        return Visitor(self.testbed, portal, transport=self.caddy.transport(address))

    def environments(self) -> dict[str, dict[str, str]]:
        """Return each process's settings in the form that `diagnose` takes."""
        every = json.loads(Path(self.testbed.environment_file).read_text())
        return {name: {**own, **self.changes} for name, own in every.items()}

    def restart(self, *names: str, **added: str) -> None:
        """Restart processes with the site's settings and the added ones."""
        for name in names:
            self.testbed.control.stop(name)
        for name in names:
            mail = self.mail.environment() if name == "notify" else {}
            self.testbed.control.start(name, {**self.changes, **mail, **added})
        for name in names:
            self.testbed.control.wait_ready(name)


@dataclass(frozen=True)
class PhonesAndMailboxes(Phones):
    """SMS and calls come from the sandbox, and mail from Postfix's mailboxes."""

    mail: MailServers

    def messages(self, to: str) -> list[dict[str, Any]]:
        """Return the messages to a number or email address, newest first."""
        if "@" not in to:
            return super().messages(to)
        return [
            {"id": mail["Message-ID"], "body": mail.get_body(("plain",)).get_content()}
            for mail in reversed(self.mail.received(to))
        ]


@contextmanager
def real_site(folder: Path) -> Iterator[RealSite]:
    """Start the demo on RabbitMQ 4.2, then switch it to Caddy, SeaweedFS, Postfix and Dovecot."""
    assert is_free(HTTPS), f"Caddy needs root, and port {HTTPS} of 127.0.0.1 to be free"
    program = conda_program("caddy", "caddy")
    with ExitStack() as stack:
        mail = stack.enter_context(mail_servers())
        store = SeaweedFS(folder / "s3")
        stack.enter_context(store.running())
        with patch.dict(os.environ, RABBITMQ=conda.RABBITMQ_SERIES):
            demo = stack.enter_context(Testbed()).here
        caddy = Caddy(program, folder / "caddy", Path(demo.data_dir) / "lifeline", demo.port, HTTPS)
        stack.enter_context(caddy.running())
        until(caddy.root_certificate.exists, what="the local CA")
        changes = {
            "PUBLIC_URL": PUBLIC_URL,
            "OPERATOR_URL": OPERATOR_URL,
            "TRUSTED_PROXIES": "127.0.0.1",
            "OBJECT_STORE": store.address,
            "SSL_CERT_FILE": str(caddy.root_certificate),  # for the sandbox's webhooks
            "REQUESTS_CA_BUNDLE": str(caddy.root_certificate),  # for the `doctor` command
        }
        testbed = replace(demo, base_url=PUBLIC_URL, operator_url=OPERATOR_URL)
        site = RealSite(testbed, caddy, store, mail, changes)
        _use_compose_conf(testbed)
        site.restart(*(process.name for process in PROCESSES if not process.task))
        with httpx.Client(transport=caddy.transport()) as client:
            until(
                lambda: client.get(f"{PUBLIC_URL}/readyz").is_success, within=90, what="readiness"
            )
        yield site


def _use_compose_conf(testbed: Description) -> None:
    home = Path(testbed.data_dir) / "rabbitmq"
    deployed = (ROOT / "deploy" / "rabbitmq" / "compose.conf").read_text()
    listener = f"listeners.tcp.1 = 127.0.0.1:{httpx.URL(testbed.amqp_admin).port}\n"
    file = home / "compose.conf"
    file.write_text(IMAGE_DEFAULTS + deployed.replace("/etc/rabbitmq", str(home)) + listener)
    file.chmod(0o644)
    testbed.control.stop("rabbitmq")
    testbed.control.start("rabbitmq", {"RABBITMQ_CONFIG_FILE": str(file)})
    testbed.control.wait_ready("rabbitmq")
