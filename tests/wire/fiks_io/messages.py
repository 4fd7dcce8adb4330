"""Minimal Fiks Arkiv messages, and the collection of their replies."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID

from lxml import etree

from services.documents.archive.port import Archive, OutgoingMessage, Reply
from tests.support import seeded
from tests.support.waiting import until

CREATE = "no.ks.fiks.arkiv.v1.arkivering.arkivmelding.opprett"
UPDATE = "no.ks.fiks.arkiv.v1.arkivering.arkivmelding.oppdater"
ERROR = "no.ks.fiks.arkiv.v1.feilmelding"
BASE = "https://ks-no.github.io/standarder/fiks-protokoll/fiks-arkiv"
PREFIXES = (
    f'xmlns:m="{BASE}/metadatakatalog/v1" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"'
)
DOCUMENT = "søknad om tilknytning.pdf"


def key(value: str) -> str:
    return f"<m:fagsystem>Portal</m:fagsystem><m:noekkel>{value}</m:noekkel>"


@dataclass
class Messages:
    """Writes messages about the case VA-1 to a folder."""

    folder: Path
    recipient: str

    def create(self, entry: str = "VA-1-1", size: int = 100) -> OutgoingMessage:
        """Return a folder with an entry, whose document is a sparse file of `size` bytes."""
        document = self.folder / seeded.word()
        with document.open("w+b") as file:
            file.write(b"%PDF-")
            file.truncate(size)
            file.seek(0)
            checksum = hashlib.file_digest(file, "sha256").hexdigest()
        xml = f"""<arkivmelding xmlns="{BASE}/arkivmelding/opprett/v1" {PREFIXES}>
          <system>Portal</system><antallFiler>1</antallFiler>
          <mappe xsi:type="saksmappe">
            <tittel>Fjordveien 1</tittel>
            <referanseEksternNoekkel>{key("VA-1")}</referanseEksternNoekkel>
          </mappe>
          <registrering xsi:type="journalpost">
            <referanseForelderMappe>
              <m:referanseEksternNoekkel>{key("VA-1")}</m:referanseEksternNoekkel>
            </referanseForelderMappe>
            <dokumentbeskrivelse>
              <tittel>Søknad</tittel>
              <tilknyttetRegistreringSom><m:kode>H</m:kode></tilknyttetRegistreringSom>
              <dokumentobjekt>
                <filnavn>{DOCUMENT}</filnavn><referanseDokumentfil>{DOCUMENT}</referanseDokumentfil>
                <sjekksum>{checksum}</sjekksum><sjekksumAlgoritme>SHA-256</sjekksumAlgoritme>
              </dokumentobjekt>
            </dokumentbeskrivelse>
            <tittel>Søknad</tittel>
            <referanseEksternNoekkel>{key(entry)}</referanseEksternNoekkel>
            <journalposttype><m:kode>I</m:kode></journalposttype>
          </registrering>
        </arkivmelding>"""
        return self._message(CREATE, xml, {DOCUMENT: document})

    def update(self, entry: str, title: str) -> OutgoingMessage:
        """Return a change of an entry's title."""
        xml = f"""<arkivmeldingOppdatering xmlns="{BASE}/arkivmelding/oppdater/v1" {PREFIXES}>
          <registreringOppdateringer>
            <referanseTilRegistrering>
              <m:referanseEksternNoekkel>{key(entry)}</m:referanseEksternNoekkel>
            </referanseTilRegistrering>
            <tittel>{title}</tittel>
          </registreringOppdateringer>
        </arkivmeldingOppdatering>"""
        return self._message(UPDATE, xml, {})

    def _message(self, kind: str, xml: str, documents: dict[str, Path]) -> OutgoingMessage:
        path = self.folder / seeded.word()
        path.write_text(xml, encoding="utf-8")
        files = {"arkivmelding.xml": path, **documents}
        return OutgoingMessage(
            str(UUID(seeded.identifier())), "fjordby", self.recipient, kind, files
        )


def replies(archive: Archive, count: int) -> list[Reply]:
    """Receive until there are `count` replies."""
    found: list[Reply] = []
    until(lambda: archive.receive(found.append) and len(found) >= count, what=f"{count} replies")
    return found


def texts(reply: Reply, element: str) -> list[str]:
    """Return the text of each element with this name in the reply's XML."""
    return [each.text for each in etree.fromstring(reply.xml).iter(f"{{*}}{element}")]
