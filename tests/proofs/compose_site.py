"""The main job on a production site in Compose, from inside the container engine's network."""

from __future__ import annotations

import asyncio
import ctypes
import ssl
import subprocess
import sys
from base64 import b64encode
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from email import message_from_bytes, policy
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx
import trustme
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, Envelope

from deploy.clamav.signatures import signature_base
from deploy.local.paths import ROOT
from tests.journeys.visitor import Visitor
from tests.journeys.without_sms import main_job
from tests.support.servers.daemon import daemon
from tests.support.waiting import until

HOST = "va.nordvik.test"
ADMINISTRATOR = "kari@eksempel-vann.no"
MAIL_HOST, MAIL_PORT = "172.30.78.1", 2587
"""The engine's own address on the Compose network `outside`."""
SANDBOX = f"http://{MAIL_HOST}:8025"
REGISTERS = {
    "REGISTRY_URL": f"{SANDBOX}/enhetsregisteret/api",
    "ADDRESSES_URL": f"{SANDBOX}/adresser/v1",
}


def answers(authority: trustme.CA) -> list[str]:
    """Return the seven answers to `site init`."""
    certificate = authority.cert_pem.bytes().decode().replace("\n", "\\n")
    return [
        "--name=Nordvik Vann",
        "--duty-phone=55500097",
        f"--administrator={ADMINISTRATOR}",
        f"--host={HOST}",
        f"--smtp={MAIL_HOST}:{MAIL_PORT}",
        "--mail-from=portal@eksempel-vann.no",
        f"--set=MAIL_CA={certificate}",
    ]


class Inbox:
    """The mail that the site has sent."""

    def __init__(self) -> None:
        self._mails: list[tuple[str, str]] = []
        self._connections: list[asyncio.Transport] = []

    async def handle_DATA(self, server: SMTP, _session: object, mail: Envelope) -> str:  # noqa: N802 - aiosmtpd's hook
        body = message_from_bytes(mail.content, policy=policy.default).get_body(["plain"])
        self._mails.append((mail.rcpt_tos[0], body.get_content()))
        self._connections.append(server.transport)
        return "250 OK"

    async def disconnect(self) -> None:
        """Close the connections that the site holds open, which stopping the server does not."""
        for connection in set(self._connections):
            if not connection.is_closing():
                connection.abort()
        await asyncio.sleep(0.1)

    def to(self, address: str) -> list[str]:
        return [body for recipient, body in self._mails if recipient == address]


@contextmanager
def mail_server(engine: dict[str, str], authority: trustme.CA) -> Iterator[Inbox]:
    """Move this thread into the engine's isolated network, and run a mail server there."""
    tls, inbox = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH), Inbox()
    authority.issue_cert(MAIL_HOST).configure_cert(tls)
    setns = ctypes.CDLL(None).setns
    with (
        Path("/proc/thread-self/ns/net").open() as own,
        Path(engine["ENGINE_NETWORK"]).open() as there,
        ExitStack() as stack,
    ):
        assert setns(there.fileno(), 0) == 0
        stack.callback(setns, own.fileno(), 0)
        server = Controller(inbox, hostname="", port=MAIL_PORT, tls_context=tls)
        server.start()
        stack.callback(server.stop)
        stack.callback(
            lambda: asyncio.run_coroutine_threadsafe(inbox.disconnect(), server.loop).result()
        )
        yield inbox


def sandbox(folder: Path, **settings: str) -> AbstractContextManager[object]:
    """Run the providers' stand-ins beside the mail server."""
    environment = {
        "PYTHONPATH": str(ROOT),
        "SANDBOX_URL": SANDBOX,
        "SANDBOX_BIND": MAIL_HOST,
        "TWILIO_ACCOUNT_SID": "unused",
        "TWILIO_AUTH_TOKEN": "unused",
    }
    (folder / "sandbox").mkdir()
    command = [sys.executable, "-m", "deploy.sandbox"]
    return daemon(command, folder / "sandbox", environment | settings, (MAIL_HOST, 8025))


def signatures_script() -> str:
    """Return a shell command that writes test signatures, since freshclam can download none."""
    base = b64encode(signature_base()).decode()
    return f"cd /data/signatures; cp /etc/clamav/*.ndb .; echo {base} | base64 -d > daily.cud"


def run_main_job(engine: dict[str, str], inbox: Inbox, invitation: str) -> str:
    """Take a case to its decision at the gateway's own port, and return its number."""

    def compose(*arguments: str, **options: Any) -> bytes:
        command = ["docker", "compose", *arguments]
        return subprocess.check_output(command, cwd=ROOT / "deploy", env=engine, **options)

    compose("run", "--rm", "-T", "freshclam", "sh", "-c", signatures_script())
    compose("restart", "clamav")
    addresses = compose("exec", "-T", "gateway", "hostname", "-I").decode().split()
    [gateway] = [each for each in addresses if each.startswith("172.30.78.")]

    class ToGateway(httpx.HTTPTransport):
        def handle_request(self, request: httpx.Request) -> httpx.Response:
            request.url = request.url.copy_with(host=gateway)
            return super().handle_request(request)

    site = SimpleNamespace(
        base_url=f"https://{HOST}", operator_url=f"https://ansatt.{HOST}", port=8000
    )
    with (
        Visitor(site, "operator", compares=False, transport=ToGateway()) as staff,
        Visitor(site, compares=False, transport=ToGateway()) as firm,
    ):

        def is_up() -> bool:
            with suppress(httpx.TransportError):
                return all(firm.request("GET", x).is_success for x in ("/catalogue", "/news"))
            return False

        until(is_up, within=300, what="the services")
        return main_job(staff, firm, inbox.to, invitation)
