"""The real gateway on a loopback port, with a fake RPC client, and a sandbox that calls it."""

from __future__ import annotations

import json
import socket
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
import uvicorn

from gateway.app import build_app, build_gateway
from gateway.settings import GatewaySettings, VonageSignature
from tests.unit.gateway.bus import Bus
from tests.unit.sandbox.outside import ACCOUNT, PORTAL_NUMBER, TOKEN, Sandbox, until
from tests.unit.telephone.site import ON_CALL, SECRET, Site, vonage_application


@pytest.fixture(scope="module")
def running_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("site")
    roster = {"fjordby": {"revision": 1, "phones": ON_CALL, "shifts": []}}
    (folder / "on_call.json").write_text(json.dumps(roster))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        url, bus = f"http://localhost:{listener.getsockname()[1]}", Bus()
        settings = _settings(url, folder)
        app = build_app(settings, lambda: build_gateway(settings, bus))  # type: ignore[arg-type]  # fake RPC client
        server = uvicorn.Server(uvicorn.Config(app, log_config=None, ws="none"))
        thread = threading.Thread(target=server.run, args=([listener],))
        thread.start()
        sandbox = Sandbox(portal_url=url, vonage=vonage_application())
        try:
            until(lambda: server.started, 60)
            yield Site(url, bus, sandbox, app.state.gateway)
        finally:
            sandbox.close()
            server.should_exit = True
            thread.join()


@pytest.fixture
def site(running_site: Site) -> Site:
    """The running gateway and sandbox, with injected faults and recorded RPC calls cleared."""
    running_site.sandbox.fault("all", "none")
    running_site.accounts()
    running_site.bus.asked.clear()
    return running_site


def _settings(url: str, folder: Path) -> GatewaySettings:
    return GatewaySettings(
        environment="sandbox",
        public_url=url,
        upload_key="upload-key",
        object_store=f"folder:{folder / 'objects'}",
        spool_dir=str(folder / "spool"),
        lifeline_dir=str(folder),
        duty_phone_shown="+4755567815",
        twilio_account_sid=ACCOUNT,
        twilio_auth_token=TOKEN,
        twilio_from=PORTAL_NUMBER,
        twilio_base_url="http://127.0.0.1:9",
        vonage=VonageSignature(signature_secret=SECRET),
        addresses_url="http://127.0.0.1:9",
    )
