"""How the transport treats Fiks IO's responses. They are scripted; no connection is opened."""

from __future__ import annotations

import json
from contextlib import nullcontext
from dataclasses import replace
from unittest.mock import Mock
from urllib.parse import parse_qs

import jwt
import pytest
from pika.exceptions import ChannelClosedByBroker, ProbableAuthenticationError

from deploy.sandbox.fiks.payloads import encrypt, signed_entries, zipped
from services.chassis.http_client import HttpClient
from services.documents.archive.fiks_io import from_settings
from services.documents.archive.port import (
    ArchiveRefusedError,
    ArchiveUnavailableError,
    OutgoingMessage,
)
from tests.unit.documents.fiks_io.conftest import ID

DOCUMENT = "00000000-0000-4000-8000-000000000001"
MESSAGE = OutgoingMessage(ID, "vik", ID, "opprett", {})
RECEIPT = {"type": "kvittering", "svar-til": ID}


class Fiks:
    """The HTTP responses by the last part of the path, and the account's queue."""

    def __init__(self, certificate):
        self.responses = {
            "token": (200, {"access_token": "abc", "expires_in": 120}),
            ID: (200, {"status": {"gyldigMottaker": True}}),
            "offentligNokkel": (200, {"nokkel": certificate}),
            "send": (202, {"meldingId": DOCUMENT}),
        }
        self.grants, self.queue, self.channel = [], [], Mock()
        self.connect = Mock(
            return_value=Mock(channel=lambda: self.channel, process_data_events=self._deliver)
        )

    def request(self, _method, url, data, **_):
        if url.endswith("/token"):
            self.grants += parse_qs(data.decode())["assertion"]
        status, body = self.responses[url.rpartition("/")[2]]
        response = Mock(status_code=status)
        response.raw.read.return_value = (
            body if isinstance(body, bytes) else json.dumps(body).encode()
        )
        return nullcontext(response)

    def _deliver(self, _seconds):
        if self.queue:
            _, on_message = self.channel.basic_consume.call_args.args
            on_message(self.channel, Mock(), Mock(headers=self.queue.pop()), b"")


@pytest.fixture(autouse=True)
def fiks(setenv, theirs, monkeypatch):
    fiks = Fiks(theirs.certificate_file.read_text())
    monkeypatch.setattr(HttpClient, "request", fiks.request)
    monkeypatch.setattr("pika.BlockingConnection", fiks.connect)
    return fiks


def received():
    replies = []
    from_settings().receive(replies.append)
    return [each.xml for each in replies]


def test_a_token_is_reused_until_shortly_before_it_expires(fiks, monkeypatch):
    archive = from_settings()
    for seconds, grants in ((0, 1), (89, 1), (90, 2)):
        monkeypatch.setattr("services.chassis.clock.monotonic", lambda at=seconds: at)
        assert (archive.send(MESSAGE), len(fiks.grants)) == (DOCUMENT, grants)
    claims = jwt.decode(fiks.grants[0], options={"verify_signature": False})
    assert 0 < claims["exp"] - claims["iat"] <= 120


@pytest.mark.parametrize(
    ("path", "response", "problem"),
    [
        ("token", (400, {}), "credentials"),
        (ID, (401, {}), "credentials"),
        (ID, (200, {"status": {"gyldigMottaker": False}}), "recipient"),
        ("offentligNokkel", (404, {}), "recipient: .* is unknown or has no key"),
        ("offentligNokkel", (403, {}), "credentials"),
        ("send", (413, {}), "too_large"),
    ],
)
def test_a_refusal_names_its_cause(fiks, path, response, problem):
    fiks.responses[path] = response
    with pytest.raises(ArchiveRefusedError, match=problem):
        from_settings().send(MESSAGE)


@pytest.mark.parametrize(
    ("path", "status"), [("send", 429), ("send", 503), ("offentligNokkel", 200)]
)
def test_an_outage_or_an_empty_response_is_temporary(fiks, path, status):
    fiks.responses[path] = status, {}
    with pytest.raises(ArchiveUnavailableError):
        from_settings().send(MESSAGE)


@pytest.mark.parametrize(
    ("change", "cause"),
    [
        ({"recipient": "arkivet"}, "recipient"),
        ({"files": {"mappe/brev.pdf": Mock()}}, "rejected"),
        ({"files": {"film.mp4": Mock(stat=lambda: Mock(st_size=5_000_000_001))}}, "too_large"),
    ],
)
def test_an_undeliverable_message_is_refused_before_any_request(fiks, change, cause):
    with pytest.raises(ArchiveRefusedError, match=cause):
        from_settings().send(replace(MESSAGE, **change))
    assert fiks.grants == []


def test_a_message_that_answers_nothing_is_discarded(fiks):
    fiks.queue.append({"type": "kvittering"})
    assert (received(), fiks.channel.basic_ack.call_count) == ([], 1)


def test_a_downloaded_reply_must_be_available_small_and_unambiguous(fiks, ours, theirs):
    def downloaded(status, *names, size=0):
        container = zipped(signed_entries(dict.fromkeys(names, b"<a/>"), theirs))
        fiks.responses[DOCUMENT] = status, encrypt(container, ours.certificate_file).ljust(size)
        fiks.queue.append(RECEIPT | {"dokumentlager-id": DOCUMENT})
        return received()

    assert downloaded(200, "a.xml", "b.pdf") == [b"<a/>"]
    assert downloaded(200, "a.xml", "b.xml") == [None]
    assert downloaded(410, "a.xml") == [None]
    assert downloaded(200, "a.xml", size=32 * 1024**2 + 1) == [None]


@pytest.mark.parametrize(
    ("failure", "raised"),
    [
        (ProbableAuthenticationError("ConnectionClosedByBroker: 403"), ArchiveRefusedError),
        (ProbableAuthenticationError("StreamLostError"), ArchiveUnavailableError),
        (ChannelClosedByBroker(403, "access refused"), ArchiveRefusedError),
        (ChannelClosedByBroker(404, "no queue"), ArchiveRefusedError),
        (ChannelClosedByBroker(404, "home node is down"), ArchiveUnavailableError),
    ],
)
def test_wrong_credentials_are_distinguished_from_a_broker_outage(fiks, failure, raised):
    fiks.connect.side_effect = failure
    with pytest.raises(raised):
        received()


def test_a_cancelled_subscription_is_an_outage(fiks):
    fiks.channel.consumer_tags = []
    with pytest.raises(ArchiveUnavailableError):
        received()
