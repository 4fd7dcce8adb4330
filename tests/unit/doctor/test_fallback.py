"""The `doctor` check of the static TwiML that Twilio uses when the gateway is down.

It runs against an HTTPS server with a private CA.
"""

from __future__ import annotations

import ssl
import threading
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler

import pytest
import trustme

from services.notify.contract.telephony import fallback_name
from tests.unit.doctor.support import doctor

NAME = fallback_name("token", "fjordby")


@pytest.fixture
def site(tmp_path):
    """The gateway's settings at a site whose proxy serves `tmp_path`."""
    (tmp_path / "fallback").mkdir()
    (tmp_path / "fallback" / NAME).write_text("<Response><Hangup/></Response>")
    authority, tls = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert("127.0.0.1").configure_cert(tls)
    authority.cert_pem.write_to_path(tmp_path / "ca.pem")
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with HTTPServer(("127.0.0.1", 0), handler) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield {
            "PUBLIC_URL": f"https://127.0.0.1:{server.server_port}",
            "REQUESTS_CA_BUNDLE": str(tmp_path / "ca.pem"),
            "UTILITY": "fjordby",
            "TWILIO_AUTH_TOKEN": "token",
            "LIFELINE_DIR": str(tmp_path),
        }
        server.shutdown()


def test_a_served_file_passes(site):
    assert doctor("fallback", site) == ("ok", "")


@pytest.mark.parametrize(
    ("change", "state", "named"),
    [
        ({"PUBLIC_URL": "http://localhost", "ENVIRONMENT": "sandbox"}, "skipped", "no TLS proxy"),
        ({"PUBLIC_URL": "https://127.0.0.1:1"}, "failed", "cannot be reached"),
        ({"REQUESTS_CA_BUNDLE": ""}, "failed", "The TLS connection to https://127.0.0.1"),
        ({"UTILITY": "vestvik"}, "failed", "no fallback file for vestvik"),
    ],
)
def test_a_misconfiguration_is_named_without_the_secret_file_name(site, change, state, named):
    found, advice = doctor("fallback", site | change)
    assert (found, named in advice, NAME in advice) == (state, True, False)


def test_a_proxy_without_the_folder_is_named(site):
    state, advice = doctor("fallback", site | {"PUBLIC_URL": f"{site['PUBLIC_URL']}/elsewhere"})
    assert (state, "(HTTP 404)" in advice) == ("failed", True)


def test_only_the_response_is_checked_without_the_lifelines_folder(site, tmp_path):
    site |= {"LIFELINE_DIR": str(tmp_path / "not-mounted")}
    assert doctor("fallback", site) == ("ok", "")
    state, advice = doctor("fallback", site | {"UTILITY": "vestvik"})
    assert (state, "FALLBACK_PORT" in advice) == ("failed", True)
