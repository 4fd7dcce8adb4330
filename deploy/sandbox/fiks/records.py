"""The archive's folders and entries, and the Fiks Arkiv messages that create and update them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from uuid import uuid4

from lxml import etree

from deploy.sandbox.fiks.payloads import sha256_of

CREATE = "no.ks.fiks.arkiv.v1.arkivering.arkivmelding.opprett"
UPDATE = "no.ks.fiks.arkiv.v1.arkivering.arkivmelding.oppdater"
NAMESPACES = "https://ks-no.github.io/standarder/fiks-protokoll/fiks-arkiv"
ROOTS = {
    CREATE: f"{{{NAMESPACES}/arkivmelding/opprett/v1}}arkivmelding",
    UPDATE: f"{{{NAMESPACES}/arkivmelding/oppdater/v1}}arkivmeldingOppdatering",
}
MESSAGE_FILE = "arkivmelding.xml"
FIRST_FOLDER, FIRST_ENTRY = 4711, 20815
"""The first running numbers, which differ from the portal's so that a mix-up shows."""


class Refusal(Exception):
    """An error reply. `kind` is `ugyldigforespoersel`, `ikkefunnet` or `serverfeil`."""

    def __init__(self, kind: str, text: str) -> None:
        super().__init__(text)
        self.kind = kind


@dataclass
class Record:
    """A folder or an entry: the element that created it, and those that updated it."""

    key: tuple[str, str] | None
    """`fagsystem` and `noekkel` of its `referanseEksternNoekkel`."""
    number: int
    xml: etree._Element
    updates: list[etree._Element] = field(default_factory=list)
    system_id: str = field(default_factory=lambda: str(uuid4()))
    year: int = field(default_factory=lambda: datetime.now(UTC).year)

    def latest(self, name: str) -> str | None:
        """Return the current text of a simple element, such as `tittel`."""
        texts = [each.findtext(f"{{*}}{name}") for each in (self.xml, *self.updates)]
        return next((text for text in reversed(texts) if text is not None), None)


@dataclass(kw_only=True)
class Entry(Record):
    """A journal entry with its files."""

    folder: Record
    number_in_folder: int
    files: dict[str, Path]


class Records:
    """What is filed. Messages are validated if `schemas`, the folder of KS's XSD files, is set."""

    def __init__(self, schemas: Path | None) -> None:
        self.folders: list[Record] = []
        self.entries: list[Entry] = []
        self._schemas = {
            kind: etree.XMLSchema(file=str(schemas / f"{kind}.xsd")) for kind in ROOTS if schemas
        }

    def read(self, kind: str, files: Mapping[str, Path]) -> etree._Element:
        """Parse and check a message. Raises Refusal."""
        if kind not in ROOTS or MESSAGE_FILE not in files:
            raise _invalid(f"Ukjent meldingstype, eller {MESSAGE_FILE} mangler")
        try:
            message = etree.fromstring(files[MESSAGE_FILE].read_bytes())
            if kind in self._schemas:
                self._schemas[kind].assertValid(message)
        except (etree.XMLSyntaxError, etree.DocumentInvalid) as error:
            raise _invalid(str(error)) from error
        if message.tag != ROOTS[kind]:
            raise _invalid(f"Feil rotelement: {message.tag}")
        if kind == CREATE:
            _check_files(message, {n: path for n, path in files.items() if n != MESSAGE_FILE})
        return message

    def file_folder(self, element: etree._Element) -> tuple[Record, bool]:
        if existing := _by_key(self.folders, element):
            return existing, False
        self.folders.append(Record(_key(element), FIRST_FOLDER + len(self.folders), element))
        return self.folders[-1], True

    def file_entry(
        self, element: etree._Element, folder: Record | None, files: Mapping[str, Path]
    ) -> tuple[Entry, bool]:
        """Return the entry and whether it is new. `folder` is the message's own. Raises Refusal."""
        if isinstance(existing := _by_key(self.entries, element), Entry):
            return existing, False
        parent = element.find("{*}referanseForelderMappe")
        if parent is not None or folder is None:
            folder = _referenced(self.folders, parent, "mappen")
        entry = Entry(
            _key(element),
            FIRST_ENTRY + len(self.entries),
            element,
            folder=folder,
            number_in_folder=1 + sum(each.folder is folder for each in self.entries),
            files={name: path for name, path in files.items() if name != MESSAGE_FILE},
        )
        self.entries.append(entry)
        return entry, True

    def update(self, message: etree._Element) -> None:
        """Apply an `arkivmeldingOppdatering`. Raises Refusal."""
        if (change := message.find("{*}mappeOppdateringer")) is not None:
            record = _referenced(self.folders, change.find("{*}referanseTilMappe"), "mappen")
        elif (change := message.find("{*}registreringOppdateringer")) is not None:
            reference = change.find("{*}referanseTilRegistrering")
            record = _referenced(self.entries, reference, "registreringen")
        else:
            raise _invalid("Bare mapper og registreringer kan oppdateres")
        record.updates.append(change)


def _invalid(text: str) -> Refusal:
    return Refusal("ugyldigforespoersel", text)


def _check_files(message: etree._Element, files: Mapping[str, Path]) -> None:
    if message.findtext("{*}antallFiler", "").strip() != str(len(files)):
        raise _invalid(f"antallFiler stemmer ikke: meldingen har {len(files)} filer")
    objects = message.findall(".//{*}dokumentobjekt")
    names = [each.findtext("{*}referanseDokumentfil", "") for each in objects]
    if set(names) != set(files):
        raise _invalid(f"Filer uten motsvar: {', '.join(sorted(set(names) ^ set(files)))}")
    for name, each in zip(names, objects, strict=True):
        checksum, size = each.findtext("{*}sjekksum"), each.findtext("{*}filstoerrelse")
        if checksum is not None and checksum.lower() != sha256_of(files[name]).hex():
            raise _invalid(f"Feil sjekksum (SHA-256) for {name}")
        if size is not None and size.strip() != str(files[name].stat().st_size):
            raise _invalid(f"Feil filstoerrelse for {name}")


def _key(element: etree._Element) -> tuple[str, str] | None:
    key = element.find("{*}referanseEksternNoekkel")
    if key is None:
        return None
    return key.findtext("{*}fagsystem", ""), key.findtext("{*}noekkel", "")


def _by_key(records: list[Record] | list[Entry], element: etree._Element) -> Record | None:
    key = _key(element)
    return next((each for each in records if key and each.key == key), None)


def _referenced(
    records: list[Record] | list[Entry], reference: etree._Element | None, what: str
) -> Record:
    """Find a record by its external key, its `systemID`, or its year and running number."""
    if reference is not None:
        numbers = reference.xpath(
            "*[local-name()='saksnummer' or local-name()='journalnummer']/*/text()"
        )
        for record in records:
            if (
                (record.key and record.key == _key(reference))
                or record.system_id == reference.findtext("{*}systemID")
                or numbers == [str(record.year), str(record.number)]
            ):
                return record
    raise Refusal("ikkefunnet", f"Fant ikke {what}")
