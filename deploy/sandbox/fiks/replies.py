"""The XML of the archive's receipts and error messages."""

from __future__ import annotations

from uuid import uuid4
from xml.sax.saxutils import escape

from deploy.sandbox.fiks.records import NAMESPACES, Entry, Record, Refusal

DECLARATION = '<?xml version="1.0" encoding="utf-8"?>\n'
PREFIXES = (
    f'xmlns:m="{NAMESPACES}/metadatakatalog/v1" xmlns:f="{NAMESPACES}/feil/feilmelding/v1"'
    ' xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"'
)


def receipt(parts: list[str]) -> bytes:
    """Return an `arkivmeldingKvittering` with a part for the folder, the entry, or both."""
    namespace = f"{NAMESPACES}/arkivmelding/opprett/kvittering/v1"
    return _document("arkivmeldingKvittering", namespace, "".join(parts))


def folder_filed(folder: Record, new: bool) -> str:
    """Return the receipt's part for a folder."""
    return (
        f'<mappeKvittering xsi:type="saksmappeKvittering">{_identity(folder, new)}'
        f"<saksaar>{folder.year}</saksaar><sakssekvensnummer>{folder.number}</sakssekvensnummer>"
        "</mappeKvittering>"
    )


def entry_filed(entry: Entry, new: bool) -> str:
    """Return the receipt's part for an entry."""
    return (
        f'<registreringKvittering xsi:type="journalpostKvittering">{_identity(entry, new)}'
        f"<journalaar>{entry.year}</journalaar>"
        f"<journalsekvensnummer>{entry.number}</journalsekvensnummer>"
        f"<journalpostnummer>{entry.number_in_folder}</journalpostnummer>"
        "</registreringKvittering>"
    )


def failed(element: str, text: str) -> str:
    """Return the receipt's part `mappeFeilet` or `registreringFeilet`."""
    return f"<{element}>{_problem(text)}</{element}>"


def error(refusal: Refusal) -> bytes:
    """Return the content of `feilmelding.xml`."""
    return _document(refusal.kind, f"{NAMESPACES}/feil/{refusal.kind}/v1", _problem(str(refusal)))


def _document(root: str, namespace: str, content: str) -> bytes:
    return f'{DECLARATION}<{root} xmlns="{namespace}" {PREFIXES}>{content}</{root}>'.encode()


def _problem(text: str) -> str:
    return f"<f:feilId>{uuid4()}</f:feilId><f:feilmelding>{escape(text)}</f:feilmelding>"


def _identity(record: Record, new: bool) -> str:
    key = ""
    if record.key:
        system, value = map(escape, record.key)
        key = (
            f"<referanseEksternNoekkel><m:fagsystem>{system}</m:fagsystem>"
            f"<m:noekkel>{value}</m:noekkel></referanseEksternNoekkel>"
        )
    state = "Opprettet" if new else "Eksisterende"
    return (
        f"<systemID>{record.system_id}</systemID>{key}"
        f"<opprettetEllerEksisterende>{state}</opprettetEllerEksisterende>"
    )
