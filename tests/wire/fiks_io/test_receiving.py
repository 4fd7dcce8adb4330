"""Replies over Fiks IO's queue: their content, redelivery, and the connection."""

from __future__ import annotations

import pytest

from services.chassis import clock
from services.documents.archive.fiks_io.transport import HOLD_SECONDS
from services.documents.archive.port import (
    Archive,
    ArchiveRefusedError,
    ArchiveUnavailableError,
    Reply,
)
from tests.support.fiks import Fiks
from tests.support.ports import free_port
from tests.support.waiting import until
from tests.wire.fiks_io.conftest import Connect
from tests.wire.fiks_io.messages import CREATE, Messages, replies, texts

OTHER_ID = "5b1c9a52-7c0e-4f5e-9d57-3a1f6e2b8c44"


class DatabaseDownError(Exception):
    """A handler's failure."""


def fail(reply: Reply) -> None:
    raise DatabaseDownError(reply.type)


def left_in_queue(fiks: Fiks, archive: Archive) -> int:
    """Close the transport, which requeues what it has not acknowledged, and count the messages."""
    archive.close()
    until(lambda: fiks.queue.declare()[1] == 0, what="no consumer")
    return fiks.queue.declare()[0]


def test_replies_are_decrypted_matched_and_acknowledged(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    assert archive.receive(fail) == 0
    message = messages.create()
    sent = archive.send(message)

    received, receipt = replies(archive, 2)

    assert received == Reply(f"{CREATE}.mottatt", sent, message.id, None)
    assert receipt == Reply(f"{CREATE}.kvittering", sent, message.id, receipt.xml)
    assert texts(receipt, "journalsekvensnummer") == [str(fiks.records.entries[0].number)]
    assert fiks.proxy.logins == 1
    assert left_in_queue(fiks, archive) == 0


def test_a_tampered_reply_has_no_xml_and_is_acknowledged(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    fiks.faults.add("archive", "tampered-reply")
    archive.send(messages.create())

    receipt = replies(archive, 2)[1]

    assert (receipt.type, receipt.xml) == (f"{CREATE}.kvittering", None)
    assert left_in_queue(fiks, archive) == 0


def test_a_message_that_answers_nothing_is_acknowledged(fiks: Fiks, archive: Archive) -> None:
    fiks.queue.publish({}, b"")
    fiks.queue.publish({"type": CREATE, "svar-til": "ingen"}, b"noise")
    fiks.queue.publish({"type": CREATE, "svar-til": OTHER_ID}, b"noise")

    assert replies(archive, 1) == [Reply(CREATE, OTHER_ID, None, None)]
    assert left_in_queue(fiks, archive) == 0


def test_expiry_and_failed_delivery_are_reported(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    fiks.faults.add("archive", "tidsavbrudd")
    fiks.faults.add("archive", "undeliverable")
    first, second = archive.send(messages.create()), archive.send(messages.create())

    assert replies(archive, 2) == [
        Reply("no.ks.fiks.kvittering.tidsavbrudd", first, None, None),
        Reply("no.ks.fiks.kvittering.serverfeil.v1", second, None, None),
    ]


def test_a_large_reply_is_downloaded_even_after_a_failure(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    fiks.faults.add("archive", "large-reply")
    fiks.faults.add("download", "503")
    archive.send(messages.create())
    fiks.settle()

    with pytest.raises(ArchiveUnavailableError, match="503"):
        replies(archive, 2)
    [receipt] = replies(archive, 1)

    assert len(fiks.documents) == 1
    assert texts(receipt, "sakssekvensnummer") == [str(fiks.records.folders[0].number)]


def test_an_expired_download_does_not_block_the_queue(fiks: Fiks, archive: Archive) -> None:
    fiks.queue.publish({"type": CREATE, "svar-til": OTHER_ID, "dokumentlager-id": OTHER_ID}, b"")

    assert replies(archive, 1) == [Reply(CREATE, OTHER_ID, None, None)]
    assert left_in_queue(fiks, archive) == 0


def test_a_reply_that_was_not_handled_is_delivered_again(
    fiks: Fiks, connect: Connect, messages: Messages
) -> None:
    first = connect()
    first.send(messages.create())
    for _ in range(2):
        with pytest.raises(DatabaseDownError, match="mottatt"):
            until(lambda: first.receive(fail))
    first.close()
    until(lambda: fiks.queue.declare() == (2, 0), what="both replies back in the queue")

    kinds = [reply.type for reply in replies(connect(), 2)]

    assert kinds == [f"{CREATE}.mottatt", f"{CREATE}.kvittering"]


def test_a_reply_is_requeued_only_after_failing_for_long(
    fiks: Fiks, connect: Connect, monkeypatch: pytest.MonkeyPatch
) -> None:
    first, second = connect(), connect()
    fiks.queue.publish({"type": CREATE, "svar-til": OTHER_ID}, b"")
    with pytest.raises(DatabaseDownError):
        until(lambda: first.receive(fail))
    assert second.receive(fail) == 0

    later = clock.monotonic() + HOLD_SECONDS + 1
    with monkeypatch.context() as patch:
        patch.setattr(clock, "monotonic", lambda: later)
        with pytest.raises(DatabaseDownError):
            first.receive(fail)

    assert replies(second, 1)[0].answers == OTHER_ID


def test_a_lost_connection_is_reopened_with_a_new_token(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    archive.receive(fail)
    fiks.disconnect()
    with pytest.raises(ArchiveUnavailableError):
        until(lambda: archive.receive(fail))
    archive.send(messages.create())
    fiks.maskinporten.expire_tokens()

    assert len(replies(archive, 2)) == 2
    assert (fiks.proxy.logins, len(fiks.maskinporten.tokens)) == (2, 2)


def test_a_deleted_queue_is_noticed(fiks: Fiks, archive: Archive) -> None:
    archive.receive(fail)
    fiks.queue.delete()

    with pytest.raises(ArchiveUnavailableError):
        until(lambda: archive.receive(fail))
    with pytest.raises(ArchiveRefusedError, match=r"credentials: .*no queue"):
        archive.receive(fail)


def test_a_wrong_password_is_distinguished_from_an_outage(fiks: Fiks, connect: Connect) -> None:
    with pytest.raises(ArchiveRefusedError, match=r"credentials: .* refused the login"):
        connect(FIKS_IO_INTEGRATION_PASSWORD="feil").receive(fail)

    fiks.faults.add("login", "dropped", 2)
    with pytest.raises(ArchiveUnavailableError):
        connect().receive(fail)
    with pytest.raises(ArchiveUnavailableError):
        connect(FIKS_IO_AMQP_URL=f"amqps://127.0.0.1:{free_port()}").receive(fail)
    other_name = fiks.amqp_url.replace("127.0.0.1", "localhost")
    with pytest.raises(ArchiveUnavailableError, match="CERTIFICATE_VERIFY_FAILED"):
        connect(FIKS_IO_AMQP_URL=other_name).receive(fail)
