"""Caddy with the site's Caddyfile on loopback. A local CA replaces ACME."""

from __future__ import annotations

import ssl
from contextlib import AbstractContextManager
from pathlib import Path

import httpx

from deploy.images.build import compose
from deploy.local.paths import ROOT
from deploy.local.ports import assign
from tests.support.servers.daemon import daemon

CADDYFILE = ROOT / "deploy" / "proxy" / "Caddyfile"
TEST_OPTIONS = """
	admin off
	local_certs
	skip_install_trust
	default_bind 127.0.0.1
	http_port {http}
	https_port {https}
"""


class Caddy:
    """A Caddy server that stores its certificates in `folder`.

    `lifeline` is the local folder to use in place of the Compose volume of that name.
    """

    def __init__(
        self, program: Path, folder: Path, lifeline: Path, gateway_port: int, https: int = 0
    ) -> None:
        self._program, self._folder = program, folder
        ports = assign(("http", "https", "ask"), {}, (gateway_port,))
        self.port = ports["https"] = https or ports["https"]
        self.root_certificate = folder / "data/caddy/pki/authorities/local/root.crt"
        mounts = dict(each.split(":")[:2] for each in compose()["services"]["proxy"]["volumes"])
        site = CADDYFILE.read_text()
        for deployed, here in (
            (mounts["certificates"], str(folder / "data")),
            (mounts["lifeline"], str(lifeline)),
            ("gateway:8000", f"127.0.0.1:{gateway_port}"),
            (":8001", f":{ports['ask']}"),
            ("\tservers {", TEST_OPTIONS.format(**ports) + "\tservers {"),
        ):
            site = site.replace(deployed, here)
        folder.mkdir(exist_ok=True)
        (folder / "Caddyfile").write_text(site)

    def running(self) -> AbstractContextManager[object]:
        """Start it; it stops when the block ends."""
        environment = {"XDG_DATA_HOME": str(self._folder / "data")}
        command = [str(self._program), "run"]
        return daemon(command, self._folder, environment, ("127.0.0.1", self.port))

    def transport(self, local_address: str = "127.0.0.1") -> httpx.HTTPTransport:
        """Return a transport that sends any URL to this Caddy and verifies TLS against `Host`."""
        trust = ssl.create_default_context(cafile=self.root_certificate)
        return _ToLoopback(self.port, trust, local_address)


class _ToLoopback(httpx.HTTPTransport):
    def __init__(self, port: int, trust: ssl.SSLContext, local_address: str) -> None:
        # All hosts share one address here, so a reused connection would skip their handshakes.
        limits = httpx.Limits(max_keepalive_connections=0)
        super().__init__(trust, limits=limits, local_address=local_address)
        self._port = port

    def handle_request(self, request: httpx.Request) -> httpx.Response:
        request.extensions["sni_hostname"] = request.headers["Host"].partition(":")[0]
        request.url = request.url.copy_with(scheme="https", host="127.0.0.1", port=self._port)
        return super().handle_request(request)
