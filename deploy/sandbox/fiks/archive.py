"""The archive behind Fiks IO: it opens each message, files it and replies."""

from __future__ import annotations

import base64
import os
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from lxml import etree

from deploy.sandbox.fiks import payloads, replies
from deploy.sandbox.fiks.certificates import KeyPair
from deploy.sandbox.fiks.records import MESSAGE_FILE, UPDATE, Records, Refusal

ERRORS = "no.ks.fiks.arkiv.v1.feilmelding"
LARGE_REPLY_BYTES = 6 * 1024 * 1024
SCRIPTED = "Feil fra testskriptet"


@dataclass
class Received:
    """A message that Fiks IO accepted. `payload` is the encrypted file as it was uploaded."""

    id: str
    metadata: dict[str, Any]
    payload: Path
    files: dict[str, Path] = field(default_factory=dict)
    """The decrypted and verified files, including `arkivmelding.xml`."""
    replies: list[str] = field(default_factory=list)
    """The types of the replies that were queued."""
    problem: str = ""
    """Why the archive refused the message or a part of it."""

    @property
    def type(self) -> str:
        return str(self.metadata["meldingType"])

    @property
    def xml(self) -> bytes:
        """The content of `arkivmelding.xml`; empty if the message was not opened."""
        return self.files[MESSAGE_FILE].read_bytes() if MESSAGE_FILE in self.files else b""


class Archive:
    """An archive that trusts signatures by `authority` and encrypts replies for `sender`."""

    def __init__(self, keys: KeyPair, authority: Path, sender: Path, records: Records) -> None:
        self.keys, self.records = keys, records
        self._authority, self._sender = authority, sender

    def process(self, message: Received, fault: str) -> Iterator[tuple[str, bytes]]:
        """Yield the type and payload of each reply. An invalid message gets no `mottatt`."""
        try:
            root = self._open(message)
            if fault == "ugyldigforespoersel":
                raise Refusal(fault, SCRIPTED)
            yield f"{message.type}.mottatt", b""
            if fault in ("serverfeil", "ikkefunnet"):
                raise Refusal(fault, SCRIPTED)
            yield f"{message.type}.kvittering", self._apply(message, root, fault)
        except Refusal as refusal:
            message.problem = str(refusal)
            payload = self._payload("feilmelding.xml", replies.error(refusal), fault)
            yield f"{ERRORS}.{refusal.kind}", payload

    def _open(self, message: Received) -> etree._Element:
        try:
            message.files = payloads.unpack(message.payload, self.keys, self._authority)
        except payloads.PayloadError as error:
            raise Refusal("ugyldigforespoersel", str(error)) from error
        return self.records.read(message.type, message.files)

    def _apply(self, message: Received, root: etree._Element, fault: str) -> bytes:
        if message.type == UPDATE:
            self.records.update(root)
            return b""  # this receipt has no payload
        receipt = replies.receipt(list(self._create(message, root, fault)))
        return self._payload("arkivmelding-kvittering.xml", receipt, fault)

    def _create(self, message: Received, root: etree._Element, fault: str) -> Iterator[str]:
        folder = None
        if fault == "mappeFeilet":
            message.problem = SCRIPTED
            yield replies.failed(fault, SCRIPTED)
            return
        if (element := root.find("{*}mappe")) is not None:
            folder, new = self.records.file_folder(element)
            yield replies.folder_filed(folder, new)
        if (element := root.find("{*}registrering")) is not None:
            try:
                if fault == "registreringFeilet":
                    raise Refusal("serverfeil", SCRIPTED)
                yield replies.entry_filed(*self.records.file_entry(element, folder, message.files))
            except Refusal as refusal:
                message.problem = str(refusal)
                yield replies.failed("registreringFeilet", str(refusal))

    def _payload(self, name: str, xml: bytes, fault: str) -> bytes:
        if fault == "large-reply":
            xml += b"<!-- " + base64.b64encode(os.urandom(LARGE_REPLY_BYTES)) + b" -->"
        entries = payloads.signed_entries({name: xml}, self.keys)
        if fault == "tampered-reply":
            entries[name] += b"<!-- changed after signing -->"
        return payloads.encrypt(payloads.zipped(entries), self._sender)
