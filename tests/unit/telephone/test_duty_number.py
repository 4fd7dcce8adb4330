"""Calls to the duty number, through the gateway and through the static fallback."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest

from gateway.emergency.lane import EmergencyLane
from services.notify.contract.references import reference_for
from services.notify.lifeline.fallback import Fallback
from services.notify.lifeline.on_call import OnCallList
from tests.unit.notify.lifeline.test_lifeline_disk import changed
from tests.unit.sandbox.outside import PORTAL_NUMBER, Sandbox, until
from tests.unit.telephone.site import ON_CALL, Site

CALLER = "+4740000001"


@pytest.mark.parametrize(("caller", "stored"), [(CALLER, CALLER), ("anonymous", "")])
def test_the_officer_is_called_from_our_own_number(site: Site, caller: str, stored: str) -> None:
    call = site.ring(caller)
    leg = site.answered_leg(call, 0)
    assert (leg["to"], leg["from"]) == (ON_CALL[0], PORTAL_NUMBER)
    assert "Trykk 1 for å svare" in leg["body"]
    site.sandbox.press(leg["id"], "1")
    report = until(lambda: site.gateway.part(EmergencyLane).spool.report(reference_for(call)))
    assert report is not None
    assert report.reporter.phone == stored
    site.hang_up(call)


def test_a_caller_is_recorded_once_and_thanked(site: Site) -> None:
    site.sandbox.fault("call", "busy")
    call = site.ring(CALLER)
    until(lambda: site.call(call)["listening"])
    site.sandbox.press(call, "#")
    received = site.ended(call)["body"]
    assert received.count("Vi får ikke tak i vakten") == 1
    assert received.endswith("ring 110.")


class Proxy(SimpleHTTPRequestHandler):
    """Serves static TwiML like deploy/proxy/Caddyfile: a call already connected gets a hang-up."""

    def do_GET(self) -> None:
        if "DialBridged=true" in self.path:
            self.path = "/hangup.xml"
        super().do_GET()

    def log_message(self, *_: Any) -> None:
        """Log nothing."""


@pytest.fixture
def fallback(site: Site, tmp_path: Path) -> Iterator[tuple[Site, str]]:
    """Yield a site whose gateway is down, and the URL of the static TwiML that Twilio then uses."""
    on_call = OnCallList(tmp_path, [])
    on_call.update(changed(1, *ON_CALL))
    files = Fallback(tmp_path / "fallback", on_call, "secret", PORTAL_NUMBER)
    files.write()
    handler = partial(Proxy, directory=str(tmp_path / "fallback"))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
        root = f"http://127.0.0.1:{proxy.server_address[1]}"
        sandbox = Sandbox(portal_url=root)
        yield (
            Site(root, site.bus, sandbox, site.gateway),
            f"{root}/{files.file_of('eksempel').name}",
        )
        sandbox.close()
        proxy.shutdown()


@pytest.mark.parametrize("caller", [CALLER, "anonymous"])
def test_the_fallback_ends_after_a_conversation(fallback: tuple[Site, str], caller: str) -> None:
    site, url = fallback
    call = site.ring(caller, fallback=url)
    leg = site.answered_leg(call, 0)
    assert leg["from"] == PORTAL_NUMBER
    assert "Trykk 1" in leg["body"]
    pressed = site.sandbox.press(leg["id"], "1").json()
    assert pressed["status"] == "in-progress"
    site.hang_up(leg["id"])
    assert "Vi får ikke tak i vakten" not in site.ended(call)["body"]
    assert [each["to"] for each in site.legs(call)] == ON_CALL[:1]


def test_the_fallback_does_not_count_voicemail_as_an_answer(fallback: tuple[Site, str]) -> None:
    site, url = fallback
    call = site.ring(CALLER, fallback=url)
    site.hang_up(site.answered_leg(call, 0)["id"])
    second = site.answered_leg(call, 1)
    assert second["to"] == ON_CALL[1]
    site.sandbox.fault("call", "busy")
    site.hang_up(second["id"])
    assert site.ended(call)["body"].endswith("Er det fare for liv, ring 110.")
    assert [each["to"] for each in site.legs(call)] == ON_CALL * 2
