"""The sandbox of external services in its own process, so faults affect no other tests."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any
from urllib.parse import quote

from deploy.local.secret_store import complete
from tests.support.ports import free_port
from tests.support.waiting import until

ACCOUNT, TOKEN = "AC" + "0" * 32, "made-up-token"
FROM, SECOND_FROM = "+4759440000", "+4759440001"


@cache
def private_key() -> str:
    """Return the private key of the portal's Vonage application."""
    return complete({})["vonage-key"]


@dataclass(frozen=True)
class Outside:
    """The addresses and control API of a running sandbox."""

    url: str
    smtp_port: int

    def environment(self) -> dict[str, str]:
        """Return the environment variables that point a portal process at this sandbox."""
        return {
            "TWILIO_BASE_URL": self.url,
            "TWILIO_ACCOUNT_SID": ACCOUNT,
            "TWILIO_AUTH_TOKEN": TOKEN,
            "TWILIO_FROM": FROM,
            "VONAGE": json.dumps(
                {
                    "url": self.url,
                    "application_id": "made-up",
                    "private_key": private_key(),
                    "signature_secret": "made-up-signature-secret-of-32-letters",
                    "number": SECOND_FROM,
                }
            ),
            "SMTP_HOST": "127.0.0.1",
            "SMTP_PORT": str(self.smtp_port),
            "MAIL_FROM": "portalen@vann.example",
        }

    def received(self, to: str, kind: str = "") -> list[dict[str, Any]]:
        """Return the messages that a recipient has received, newest first."""
        requested = f"/api/messages?to={quote(to)}" + (f"&kind={kind}" if kind else "")
        messages: list[dict[str, Any]] = self._request(requested)
        return messages

    def fail(self, target: str, mode: str, **own: Any) -> None:
        """Inject a fault; mode `none` clears it."""
        self._request("/api/faults", {"target": target, "mode": mode, **own})

    def _request(self, path: str, body: dict[str, Any] | None = None) -> Any:
        data = json.dumps(body).encode() if body is not None else None
        headers = {"Content-Type": "application/json"}
        request = urllib.request.Request(self.url + path, data, headers)  # noqa: S310 - a loopback address
        with urllib.request.urlopen(request, timeout=10) as answer:  # noqa: S310 - as above
            return json.load(answer)


@contextmanager
def outside(folder: Path) -> Iterator[Outside]:
    """Run a sandbox process until the block exits."""
    port, smtp_port = free_port(), free_port()
    made = Outside(f"http://127.0.0.1:{port}", smtp_port)
    environment = {
        "PATH": os.environ["PATH"],
        "SANDBOX_PORT": str(port),
        "SANDBOX_DIR": str(folder),
        "PUBLIC_URL": f"http://localhost:{free_port()}",
        **made.environment(),
    }
    process = subprocess.Popen(
        [sys.executable, "-m", "deploy.sandbox"],
        env=environment,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    try:
        until(lambda: _answers(port) and _answers(smtp_port), within=60, what="the sandbox")
        yield made
    finally:
        process.terminate()
        process.wait(20)


def _answers(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
