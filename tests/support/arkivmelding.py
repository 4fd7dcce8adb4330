"""Validation of Fiks Arkiv messages, and replies as an archive writes them.

KS's schemas and code lists are read from the folder in `OFFICIAL_SCHEMAS`.
"""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from lxml import etree

SCHEMAS = Path(os.environ.get("OFFICIAL_SCHEMAS", ""), "fiks-arkiv-v1")
HAS_SCHEMAS = bool(os.environ.get("OFFICIAL_SCHEMAS"))
needs_schemas = pytest.mark.skipif(not HAS_SCHEMAS, reason="OFFICIAL_SCHEMAS is not set")
NAMESPACE = "https://ks-no.github.io/standarder/fiks-protokoll/fiks-arkiv"
_FILES = {
    "arkivmelding": "arkivering.arkivmelding.opprett",
    "arkivmeldingOppdatering": "arkivering.arkivmelding.oppdater",
    "arkivmeldingKvittering": "arkivering.arkivmelding.opprett.kvittering",
    "ugyldigforespoersel": "feilmelding.ugyldigforespoersel",
    "serverfeil": "feilmelding.serverfeil",
    "ikkefunnet": "feilmelding.ikkefunnet",
}
_UNLISTED = {"arkivdel", "format", "tilgangsrestriksjon"}
"""Coded elements for which KS publishes no list."""
_SYSTEM_ID = "<systemID>0b0e7d0a-1111-4222-8333-444455556666</systemID>"


@cache
def _schema(root: str) -> Any:
    return etree.XMLSchema(file=str(SCHEMAS / f"no.ks.fiks.arkiv.v1.{_FILES[root]}.xsd"))


@cache
def _codes(name: str) -> set[str]:
    listed = json.loads((SCHEMAS / "kodelister" / f"{name.lower()}.json").read_bytes())
    return {each["kodeverdi"] for each in listed["kodeliste"]}


class Xml:
    """A message or reply, whose elements are found by local names: `xml["mappe/tittel"]`."""

    def __init__(self, content: bytes) -> None:
        self.root = etree.fromstring(content)
        self.name: str = etree.QName(self.root).localname

    def __getitem__(self, path: str) -> str | None:
        text: str | None = self.root.findtext(".//{*}" + path.replace("/", "/{*}"))
        return text

    def validate(self) -> None:
        """Check the schema and the code lists."""
        _schema(self.name).assertValid(self.root)
        for code in self.root.iterfind(".//{*}kode"):
            name = etree.QName(code.getparent()).localname
            assert name in _UNLISTED or code.text in _codes(name), (name, code.text)


def checked(files: Mapping[str, Path]) -> Xml:
    """Check a message's files against its XML, and the XML against the schemas if available."""
    xml = Xml(files["arkivmelding.xml"].read_bytes())
    attached = {
        name: hashlib.sha256(path.read_bytes()).hexdigest()
        for name, path in files.items()
        if name != "arkivmelding.xml"
    }
    listed = {
        each.findtext("{*}referanseDokumentfil"): each.findtext("{*}sjekksum")
        for each in xml.root.iterfind(".//{*}dokumentobjekt")
    }
    assert listed == attached
    assert xml["antallFiler"] == (str(len(attached)) if xml.name == "arkivmelding" else None)
    if HAS_SCHEMAS:
        xml.validate()
    return xml


def checked_folder(folder: Path) -> Xml:
    """Check the message whose files are in `folder`."""
    return checked({file.name: file for file in folder.iterdir() if file.is_file()})


def receipt(entry: int = 1, failed: str = "") -> bytes:
    """Return a receipt for case 2026/4711. `failed` is `mappeFeilet` or `registreringFeilet`."""
    created = f"{_SYSTEM_ID}<opprettetEllerEksisterende>Opprettet</opprettetEllerEksisterende>"
    folder = (
        f'<mappeKvittering xsi:type="saksmappeKvittering">{created}<saksaar>2026</saksaar>'
        "<sakssekvensnummer>4711</sakssekvensnummer></mappeKvittering>"
    )
    filed = (
        f'<registreringKvittering xsi:type="journalpostKvittering">{created}'
        f"<journalpostnummer>{entry}</journalpostnummer></registreringKvittering>"
    )
    failure = f"<{failed}>{_problem('Saken er avsluttet')}</{failed}>"
    parts = {"": folder + filed, "mappeFeilet": failure, "registreringFeilet": folder + failure}
    return _reply("arkivmeldingKvittering", "arkivmelding/opprett/kvittering", parts[failed])


def error(kind: str, text: str = "Ukjent arkivdel") -> bytes:
    """Return the payload of an error message, such as `serverfeil`."""
    return _reply(kind, f"feil/{kind}", _problem(text))


def _problem(text: str) -> str:
    return f"<f:feilId>17</f:feilId><f:feilmelding>{text}</f:feilmelding>"


def _reply(root: str, namespace: str, content: str) -> bytes:
    return (
        f'<{root} xmlns="{NAMESPACE}/{namespace}/v1" xmlns:f="{NAMESPACE}/feil/feilmelding/v1"'
        f' xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">{content}</{root}>'
    ).encode()
