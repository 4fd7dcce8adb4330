"""Sending over Fiks IO: the request, tokens, and each class of failure."""

from __future__ import annotations

import tracemalloc
from dataclasses import replace

import pytest

from services.chassis import clock
from services.documents.archive.port import (
    Archive,
    ArchiveRefusedError,
    ArchiveUnavailableError,
    OutgoingMessage,
)
from tests.support.fiks import Fiks, as_setting
from tests.support.ports import free_port
from tests.wire.fiks_io.conftest import Connect
from tests.wire.fiks_io.messages import CREATE, DOCUMENT, Messages

OTHER_ID = "5b1c9a52-7c0e-4f5e-9d57-3a1f6e2b8c44"


def refusal(archive: Archive, message: OutgoingMessage) -> ArchiveRefusedError:
    with pytest.raises(ArchiveRefusedError) as raised:
        archive.send(message)
    return raised.value


def test_a_message_arrives_encrypted_and_is_filed(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    message = messages.create()

    sent = archive.send(message)
    fiks.settle()

    [received], [entry] = fiks.received, fiks.records.entries
    assert (received.id, received.type, received.problem) == (sent, CREATE, "")
    assert received.metadata["headere"]["klientMeldingId"] == message.id
    assert received.xml == message.files["arkivmelding.xml"].read_bytes()
    assert entry.files[DOCUMENT].read_bytes() == message.files[DOCUMENT].read_bytes()
    assert b"Fjordveien" not in received.payload.read_bytes()


def test_a_large_file_is_not_held_in_memory(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    size = 48 * 1024 * 1024
    message = messages.create(size=size)

    tracemalloc.start()
    try:
        archive.send(message)
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    fiks.settle()

    assert fiks.records.entries[0].files[DOCUMENT].stat().st_size == size
    assert peak < size / 4


def test_a_token_is_reused_and_renewed_before_it_expires(
    fiks: Fiks, archive: Archive, messages: Messages, monkeypatch: pytest.MonkeyPatch
) -> None:
    archive.send(messages.create())
    archive.send(messages.create())
    assert len(fiks.maskinporten.tokens) == 1

    later = clock.monotonic() + fiks.maskinporten.token_seconds - 20
    monkeypatch.setattr(clock, "monotonic", lambda: later)
    archive.send(messages.create())

    assert len(fiks.maskinporten.tokens) == 2


def test_a_rejected_token_is_replaced_and_the_upload_repeated(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    archive.send(messages.create("VA-1-1"))
    fiks.maskinporten.expire_tokens()
    fiks.faults.add("send", "401")

    archive.send(messages.create("VA-1-2"))
    fiks.settle()

    assert len(fiks.maskinporten.tokens) == 3
    assert len(fiks.records.entries) == 2


def test_a_registered_key_is_named_by_its_id(
    fiks: Fiks, connect: Connect, messages: Messages
) -> None:
    fiks.maskinporten.keys["portal-1"] = fiks.enterprise_keys.certificate

    assert refusal(connect(), messages.create()).cause == "credentials"
    assert connect(MASKINPORTEN_KEY_ID="portal-1").send(messages.create()) == fiks.received[0].id


def test_temporary_failures_can_be_retried(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    message = messages.create()
    for target in ("token", "catalogue", "send"):
        for status in ("429", "500", "503"):
            fiks.faults.add(target, status)
            with pytest.raises(ArchiveUnavailableError, match=status):
                archive.send(message)

    assert [archive.send(message)] == [each.id for each in fiks.received]


def test_an_unreachable_or_untrusted_server_is_unavailable(
    fiks: Fiks, connect: Connect, messages: Messages
) -> None:
    with pytest.raises(ArchiveUnavailableError, match="refused"):
        connect(FIKS_IO_API_URL=f"https://127.0.0.1:{free_port()}").send(messages.create())
    with pytest.raises(ArchiveUnavailableError, match="CERTIFICATE_VERIFY_FAILED"):
        connect(FIKS_IO_CA="").send(messages.create())
    assert not fiks.received


def test_a_repeat_after_a_lost_response_is_filed_once(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    message = messages.create()
    fiks.faults.add("send", "answer-lost")

    with pytest.raises(ArchiveUnavailableError):
        archive.send(message)
    archive.send(message)
    fiks.settle()

    assert [each.metadata["headere"]["klientMeldingId"] for each in fiks.received] == [
        message.id
    ] * 2
    assert (len(fiks.records.folders), len(fiks.records.entries)) == (1, 1)


def test_wrong_credentials_are_refused_and_not_quoted(
    fiks: Fiks, connect: Connect, messages: Messages
) -> None:
    self_signed = {
        "MASKINPORTEN_CERTIFICATE": as_setting(fiks.account_keys.certificate_file),
        "MASKINPORTEN_PRIVATE_KEY": as_setting(fiks.account_keys.key_file),
    }
    for changed, named in [
        ({"MASKINPORTEN_CLIENT_ID": OTHER_ID}, "invalid_grant"),
        (self_signed, "invalid_grant"),
        ({"FIKS_IO_INTEGRATION_PASSWORD": "feil-passord"}, "401"),
        ({"FIKS_IO_ACCOUNT_ID": OTHER_ID}, "403"),
    ]:
        error = refusal(connect(**changed), messages.create())
        assert (error.cause, named in error.detail) == ("credentials", True)
        assert "feil-passord" not in error.detail
    assert not fiks.received


def test_an_unusable_recipient_is_refused(fiks: Fiks, archive: Archive, messages: Messages) -> None:
    message = messages.create()
    errors = [refusal(archive, replace(message, recipient=each)) for each in (OTHER_ID, "../x", "")]
    fiks.faults.add("catalogue", "inactive")
    errors.append(refusal(archive, message))
    fiks.faults.add("catalogue", "invalid-key", 2)
    errors.append(refusal(archive, message))

    assert [error.cause for error in errors] == ["recipient"] * 5
    assert "deaktivert" in errors[3].detail
    assert "utløpt" in errors[4].detail
    assert not fiks.received


def test_a_rejected_message_is_refused(fiks: Fiks, archive: Archive, messages: Messages) -> None:
    message = messages.create()
    fiks.faults.add("send", "400")
    fiks.faults.add("send", "413")
    assert [refusal(archive, message).cause for _ in range(2)] == ["rejected", "too_large"]

    document = message.files[DOCUMENT]
    assert refusal(archive, replace(message, files={"../a.pdf": document})).cause == "rejected"
    with document.open("r+b") as file:
        file.truncate(5 * 10**9 + 1)
    assert refusal(archive, message).cause == "too_large"
    document.unlink()
    with pytest.raises(ArchiveUnavailableError, match="No such file"):
        archive.send(message)
    assert not fiks.received
