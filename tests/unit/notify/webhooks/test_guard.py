"""The guard on webhook targets. Names resolve in a fake, and connections go to loopback only."""

from __future__ import annotations

import socket
import ssl
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field

import pytest
import trustme
from pydantic import ValidationError

from services.chassis.outbound import TargetRefused, check, is_public
from services.notify.settings import AllowedTargets
from services.notify.webhooks import client
from services.notify.webhooks.rules import Outcome
from tests.support.webhook_receiver import Receiver, receiving

HOST, PUBLIC = "ordre.example", "100.200.1.1"
URL = f"https://{HOST}/portal?t=1"
NOT_PUBLIC = (
    *("127.0.0.1", "0.0.0.1", "10.0.0.1", "172.16.0.1", "192.168.0.1", "100.64.0.1"),
    *("169.254.1.1", "192.0.0.9", "198.18.0.1", "224.0.1.1", "255.255.255.255"),
    *("::", "::1", "fe80::1", "fc00::1", "fec0::1", "ff0e::1", "2001:db8::1"),
    *("::ffff:10.0.0.1", "::10.0.0.1", "64:ff9b::a00:1", "2002:a00:1::1", "2001::1"),
)


@dataclass
class Network:
    """A fake resolver, and a `connect` that leads every address to the loopback receiver."""

    receiver: Receiver
    answers: list[list[str]] = field(default_factory=lambda: [[PUBLIC]])
    connected: list[tuple[str, int]] = field(default_factory=list)

    def resolve(self, _host: str, _port: int) -> list[str]:
        if not self.answers:
            raise socket.gaierror
        return self.answers.pop(0)

    def connect(self, address: str, port: int, seconds: float) -> socket.socket:
        self.connected.append((address, port))
        return socket.create_connection(("127.0.0.1", self.receiver.port), seconds)


@pytest.fixture
def network(monkeypatch: pytest.MonkeyPatch) -> Iterator[Network]:
    authority, serving = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert(HOST).configure_cert(serving)
    with receiving(serving) as receiver, authority.cert_pem.tempfile() as trusted:
        made = Network(receiver)
        monkeypatch.setenv("SSL_CERT_FILE", trusted)
        monkeypatch.setattr(client, "resolve", made.resolve)
        monkeypatch.setattr(client, "connect", made.connect)
        monkeypatch.setattr(client, "allowed_targets", AllowedTargets)
        client._tls_context.cache_clear()
        yield made
    client._tls_context.cache_clear()


def post(url: str = URL, firm_id: str = "muffe") -> Outcome:
    return client.post(url, firm_id, {}, b"{}")


def test_only_global_unicast_addresses_are_public() -> None:
    assert [address for address in NOT_PUBLIC if is_public(address)] == []
    assert all(map(is_public, (PUBLIC, "2a00::1", f"64:ff9b::{PUBLIC}")))


@pytest.mark.parametrize(
    ("url", "code"),
    [
        ("ordre.example", "invalid"),
        ("ftp://ordre.example/", "invalid"),
        ("https://ordre.example/a\r\nX: y", "invalid"),
        ("https://ordre.example\\@a.example/", "invalid"),
        ("https://rør.example/", "invalid"),
        ("https://ordre..example/", "invalid"),
        ("https://ordre.example:99999/", "invalid"),
        ("https://[::1", "invalid"),
        ("https://a:b@ordre.example/", "credentials"),
        ("http://ordre.example/", "not_https"),
        ("https://ordre.example:8443/", "not_https"),
        ("https://127.0.0.1/", "not_public"),
        ("https://[::1]/", "not_public"),
        ("https://2130706433/", "not_public"),
        ("https://0x7f.1/", "not_public"),
        ("https://localhost/", "not_public"),
        ("https://a.localhost/", "not_public"),
    ],
)
def test_url_is_refused_with_its_cause(url: str, code: str) -> None:
    with pytest.raises(TargetRefused, match=f"webhook_url_{code}"):
        check(url, ())


def test_request_goes_to_the_address_that_was_checked(network: Network) -> None:
    network.answers = [[PUBLIC], ["127.0.0.1"]]
    assert (post().status, post().failure) == (204, "target_not_allowed")
    assert network.connected == [(PUBLIC, 443)]
    [request] = network.receiver.received
    assert (request.path, request.headers["Host"]) == ("/portal?t=1", HOST)


def test_one_internal_address_among_public_ones_stops_the_request(network: Network) -> None:
    network.answers = [[PUBLIC, address] for address in NOT_PUBLIC]
    assert {post().failure for _ in NOT_PUBLIC} == {"target_not_allowed"}
    assert (post().failure, network.connected) == ("name_not_found", [])


def test_certificate_must_be_for_the_name_in_the_url(network: Network) -> None:
    assert post("https://annen.example/").failure == "tls_failed"
    assert network.receiver.received == []


def test_allow_list_opens_one_origin_for_one_kind_of_owner(
    network: Network, monkeypatch: pytest.MonkeyPatch
) -> None:
    allowed = AllowedTargets(utility=(f"https://{HOST.upper()}:8443/",))
    monkeypatch.setattr(client, "allowed_targets", lambda: allowed)
    network.answers = [["127.0.0.1"]] * 3
    assert post(f"https://{HOST}:8443/gis", firm_id="").status == 204
    assert post(f"https://{HOST}:8443/gis").failure == "target_not_allowed"
    assert post(URL, firm_id="").failure == "target_not_allowed"


@pytest.mark.parametrize("entry", ["*", "https://*", "https://*.example", "https://a.example/x"])
def test_allow_list_has_no_wildcard(entry: str) -> None:
    with pytest.raises(ValidationError):
        AllowedTargets(firms=(entry,))


def test_redirect_is_not_followed(network: Network) -> None:
    network.receiver.status = lambda _: 307
    outcome = post()
    assert (outcome.status, outcome.failure, len(network.connected)) == (307, "http_status", 1)


@pytest.mark.parametrize(
    ("answer", "status"),
    [
        (b"HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\nHTTP/1.1 200 OK\r\n\r\n", 200),
        (b"HTTP/1.1 100 Continue\r\n\r\n" * 1000 + b"HTTP/1.1 200 OK\r\n\r\n", None),
        (b"220 mail.example ESMTP\r\n", None),
    ],
    ids=["interim", "too long", "not http"],
)
def test_only_a_bounded_start_of_the_response_is_read(
    network: Network, answer: bytes, status: int | None
) -> None:
    network.receiver.raw = lambda connection: connection.sendall(answer)
    outcome = post()
    assert (outcome.status, outcome.failure) == (status, None if status else "bad_response")


def test_dripping_response_is_cut_off(network: Network, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client, "TIMEOUT_SECONDS", 1.0)
    done = threading.Event()

    def drip(connection: socket.socket) -> None:
        for _ in range(100):
            connection.sendall(b"H")
            done.wait(0.1)

    network.receiver.raw = drip
    outcome = post()
    done.set()
    assert outcome.failure == "timeout"
    assert outcome.milliseconds < 8000
