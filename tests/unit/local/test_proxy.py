"""A site's proxy, with no gateway behind it, still serves the file that dials who is on call."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from deploy.images.trial import compose
from deploy.local.paths import ROOT
from deploy.local.ports import assign
from tests.support.waiting import until

pytestmark = [
    pytest.mark.system,
    pytest.mark.skipif(not shutil.which("caddy"), reason="Debian's caddy is missing"),
]
DIALS = "<Response><Dial>+4799900001</Dial></Response>"


@pytest.fixture
def proxy(tmp_path: Path) -> Iterator[httpx.Client]:
    """The site's own Caddyfile without TLS, and the lifeline's volume where compose.yaml has it."""
    volumes = compose()["services"]["proxy"]["volumes"]
    [mounted] = [each.split(":")[1] for each in volumes if each.startswith("lifeline:")]
    volume, port = tmp_path / "lifeline", assign(("proxy",), {}, ())["proxy"]
    (volume / "fallback").mkdir(parents=True)
    (volume / "fallback" / "fjordby-0a1b.xml").write_text(DIALS)
    (volume / "on_call.json").write_text("{}")
    site = (ROOT / "deploy" / "proxy" / "Caddyfile").read_text()
    for there, here in (
        ("\tservers {", "\tadmin off\n\tservers {"),
        ("https:// {\n\ttls {\n\t\ton_demand\n\t}", f"http://:{port} {{\n\tbind 127.0.0.1"),
        ("gateway:8000", "127.0.0.1:9"),
        (mounted, str(volume)),
    ):
        assert there in site
        site = site.replace(there, here)
    (tmp_path / "Caddyfile").write_text(site)
    command = [str(shutil.which("caddy")), "run"]
    with (
        subprocess.Popen(command, cwd=tmp_path, env={"HOME": str(tmp_path)}) as caddy,
        httpx.Client(base_url=f"http://127.0.0.1:{port}", trust_env=False) as client,
    ):
        try:
            until(lambda: answers(client), what="the proxy")
            yield client
        finally:
            caddy.terminate()


def answers(client: httpx.Client) -> bool:
    try:
        return client.get("/").status_code == 502
    except httpx.TransportError:
        return False


def test_the_file_that_dials_is_served_to_whoever_knows_its_name(proxy: httpx.Client) -> None:
    answer = proxy.get("/fallback/fjordby-0a1b.xml")
    assert (answer.text, answer.headers["cache-control"]) == (DIALS, "no-store")
    assert "xml" in answer.headers["content-type"]
    for path in ("/fallback/", "/fallback/fjordby.xml", "/fallback/%2e%2e/on_call.json"):
        assert not proxy.get(path).is_success, path
