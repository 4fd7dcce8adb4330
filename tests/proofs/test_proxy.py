"""The proxy serves the emergency fallback over TLS while the gateway is down."""

from __future__ import annotations

import shutil
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import httpx
import pytest

from deploy.local.ports import assign
from tests.support.servers.caddy import Caddy
from tests.support.servers.daemon import conda_program
from tests.support.waiting import until

pytestmark = pytest.mark.proof

TWIML = "<Response><Dial>+4799900001</Dial></Response>"
HANGUP = "<Response><Hangup/></Response>"
HOSTS = ("entreprenor.fjordby.test", "entreprenor.vestvik.test")
"""The host of PUBLIC_URL, and that of a utility added later."""
FILE = "/fallback/fjordby-0a1b.xml"


class Gateway(BaseHTTPRequestHandler):
    """A fake gateway that answers the proxy's check of whether a host has a portal."""

    def do_GET(self) -> None:
        self.send_response(200 if self.path.removeprefix("/healthz?domain=") in HOSTS else 404)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


@contextmanager
def gateway(port: int) -> Iterator[None]:
    with ThreadingHTTPServer(("127.0.0.1", port), Gateway) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


@contextmanager
def client_of(caddy: Caddy) -> Iterator[httpx.Client]:
    with caddy.running():
        until(caddy.root_certificate.exists, what="the local CA")
        with httpx.Client(transport=caddy.transport(), timeout=30) as client:
            yield client


@pytest.fixture(scope="module", params=["Debian's", "pinned"])
def proxy(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[httpx.Client]:
    """Run Caddy, restarted without the gateway after each host was visited once."""
    program = (
        conda_program("caddy", "caddy") if request.param == "pinned" else shutil.which("caddy")
    )
    if program is None:
        pytest.skip("Debian's caddy is missing")
    volume, port = tmp_path_factory.mktemp("lifeline"), assign(("gateway",), {}, ())["gateway"]
    (volume / "fallback").mkdir()
    (volume / FILE.lstrip("/")).write_text(TWIML)
    (volume / "fallback" / "hangup.xml").write_text(HANGUP)
    (volume / "outage").mkdir()
    (volume / "outage" / f"{HOSTS[1]}.html").write_text("55 50 00 98")
    (volume / "on_call.json").write_text("{}")
    caddy = Caddy(Path(program), tmp_path_factory.mktemp("caddy"), volume, port)
    with gateway(port), client_of(caddy) as client:
        for host in HOSTS:
            client.get(f"https://{host}{FILE}").raise_for_status()
        with pytest.raises(httpx.ConnectError):
            client.get("https://unknown.test/")
    with client_of(caddy) as client:
        yield client


@pytest.mark.parametrize("method", ["GET", "POST"])
@pytest.mark.parametrize("host", HOSTS)
def test_the_fallback_is_served_after_a_restart(
    proxy: httpx.Client, host: str, method: str
) -> None:
    form = {"CallSid": "CA1"} if method == "POST" else None

    answer = proxy.request(method, f"https://{host}{FILE}", data=form)

    assert (answer.text, answer.headers["cache-control"]) == (TWIML, "no-store")
    assert "xml" in answer.headers["content-type"]


def test_a_call_ends_after_a_conversation(proxy: httpx.Client) -> None:
    assert proxy.get(f"https://{HOSTS[0]}{FILE}?DialBridged=true").text == HANGUP
    assert proxy.get(f"https://{HOSTS[0]}{FILE}?DialBridged=false").text == TWIML


@pytest.mark.parametrize("path", ["/", "/fjordby.xml", "/%2e%2e/on_call.json"])
def test_only_a_file_with_a_known_name_is_served(proxy: httpx.Client, path: str) -> None:
    assert not proxy.get(f"https://{HOSTS[0]}/fallback{path}").is_success


def test_an_unknown_host_gets_no_certificate(proxy: httpx.Client) -> None:
    with pytest.raises(httpx.ConnectError):
        proxy.get(f"https://unknown.test{FILE}")


@pytest.mark.parametrize("method", ["GET", "POST"])
def test_the_error_page_has_the_hosts_duty_number(proxy, method):
    headers = {"If-Modified-Since": "Fri, 01 Jan 2100 00:00:00 GMT"}
    answers = [proxy.request(method, f"https://{host}/akutt", headers=headers) for host in HOSTS]
    assert [(each.status_code, each.text) for each in answers] == [(502, ""), (502, "55 50 00 98")]
