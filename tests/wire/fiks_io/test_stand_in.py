"""The stand-in's archive rejects what KS's would, and its replies follow KS's schemas."""

from __future__ import annotations

import gc
import socket
import ssl
from urllib.parse import urlsplit

import pytest
from lxml import etree

from services.documents.archive.port import Archive
from tests.support.fiks import Fiks, fiks_arkiv_schemas
from tests.wire.fiks_io.messages import CREATE, DOCUMENT, ERROR, UPDATE, Messages, replies, texts


def test_entries_share_a_folder_and_are_filed_once(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    for entry in ("VA-1-1", "VA-1-2", "VA-1-1"):
        archive.send(messages.create(entry))

    receipts = replies(archive, 6)[1::2]

    assert [texts(each, "opprettetEllerEksisterende") for each in receipts] == [
        ["Opprettet", "Opprettet"],
        ["Eksisterende", "Opprettet"],
        ["Eksisterende", "Eksisterende"],
    ]
    assert [texts(each, "journalpostnummer") for each in receipts] == [["1"], ["2"], ["1"]]
    assert (len(fiks.records.folders), len(fiks.records.entries)) == (1, 2)


def test_an_update_changes_a_known_entry(fiks: Fiks, archive: Archive, messages: Messages) -> None:
    archive.send(messages.create("VA-1-1"))
    archive.send(messages.update("VA-1-1", "Endret søknad"))
    archive.send(messages.update("VA-9-9", "Ukjent"))

    kinds = [reply.type for reply in replies(archive, 6)[3::2]]

    assert kinds == [f"{UPDATE}.kvittering", f"{ERROR}.ikkefunnet"]
    assert fiks.records.entries[0].latest("tittel") == "Endret søknad"


def test_an_inconsistent_message_is_invalid(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    changes = {
        "antallFiler": ("<antallFiler>1", "<antallFiler>2"),
        "Feil sjekksum": ("<sjekksum>", "<sjekksum>0"),
        "uten motsvar": (DOCUMENT, "annen.pdf"),
    }
    for old, new in changes.values():
        message = messages.create()
        xml = message.files["arkivmelding.xml"]
        xml.write_text(xml.read_text("utf-8").replace(old, new), "utf-8")
        archive.send(message)

    for problem, reply in zip(changes, replies(archive, 3), strict=True):
        assert reply.type == f"{ERROR}.ugyldigforespoersel"
        assert problem in texts(reply, "feilmelding")[0]
    assert not fiks.records.folders


def test_replies_can_be_lost_and_repeated(fiks: Fiks, archive: Archive, messages: Messages) -> None:
    for fault in ("reply-lost", "receipt-lost", "duplicate-reply"):
        fiks.faults.add("archive", fault)
        archive.send(messages.create(fault))
    fiks.settle()

    assert [len(each.replies) for each in fiks.received] == [0, 1, 4]
    assert (fiks.queue.declare()[0], len(fiks.records.entries)) == (5, 3)


@pytest.mark.skipif(fiks_arkiv_schemas() is None, reason="OFFICIAL_SCHEMAS is not set")
def test_messages_and_replies_follow_the_official_schemas(
    fiks: Fiks, archive: Archive, messages: Messages
) -> None:
    faults = (
        "ugyldigforespoersel",
        "serverfeil",
        "ikkefunnet",
        "mappeFeilet",
        "registreringFeilet",
    )
    for fault in faults:
        fiks.faults.add("archive", fault)
    for _ in range(len(faults) + 1):
        archive.send(messages.create())
    invalid = messages.create()
    xml = invalid.files["arkivmelding.xml"]
    xml.write_bytes(xml.read_bytes().replace(b"<system>Portal</system>", b""))
    archive.send(invalid)

    with_xml = [reply for reply in replies(archive, 12) if reply.xml]

    for reply in with_xml:
        schema = etree.XMLSchema(file=f"{fiks_arkiv_schemas()}/{reply.type}.xsd")
        schema.assertValid(etree.fromstring(reply.xml))
    assert [reply.type for reply in with_xml] == [
        *(f"{ERROR}.{fault}" for fault in faults[:3]),
        *[f"{CREATE}.kvittering"] * 3,
        f"{ERROR}.ugyldigforespoersel",
    ]
    assert [len(texts(reply, "feilId")) for reply in with_xml[3:6]] == [1, 1, 0]


def test_a_client_that_closes_first_causes_no_error(testbed, tmp_path, caplog):
    with Fiks(tmp_path / "fiks", testbed.amqp_admin) as fiks:
        tls = ssl.create_default_context(cafile=fiks.authority.certificate_file)
        url = urlsplit(fiks.amqp_url)
        plain = socket.create_connection((url.hostname, url.port), timeout=30)
        with tls.wrap_socket(plain, server_hostname=url.hostname) as client:
            client.unwrap()
    gc.collect()  # a task's exception is logged when the task is deleted

    assert [each.message for each in caplog.records if each.name == "asyncio"] == []
