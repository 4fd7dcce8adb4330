"""The public journal as a Noark 5 (version 5.0) `offentligJournal` document."""

from __future__ import annotations

import re
from collections.abc import Sequence
from uuid import UUID
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from services.chassis.text import clean_line
from services.documents.contract.journals import PublicEntry, PublicJournalPage

NAMESPACE = "http://www.arkivverket.no/standarder/noark5/offentligJournal"
MASK = "*****"
"""Noark's replacement for shielded text."""
_DIGITS = re.compile(r"[0-9]{1,9}")


def journal_xml(head: PublicJournalPage, entries: Sequence[PublicEntry]) -> bytes:
    """Return the document for at least one entry, in the order of the running numbers."""
    ordered = sorted(entries, key=lambda each: (each.journal_year, each.journal_sequence))
    creator = _element("arkivskaper", arkivskaperID=head.utility, arkivskaperNavn=head.utility_name)
    header = _element(
        "journalhode",
        journalStartDato=head.since,
        journalSluttDato=head.until,
        antallJournalposter=len(ordered),
    )
    header.append(creator)
    root = Element("offentligJournal", xmlns=NAMESPACE)
    root.extend([header, *map(_registration, ordered)])
    indent(root)
    return bytes(tostring(root, xml_declaration=True, encoding="utf-8"))


def _registration(entry: PublicEntry) -> Element:
    year, sequence = _year_and_sequence(entry)
    folder = _element(
        "saksmappe",
        mappeID=entry.case_number,
        saksaar=year,
        sakssekvensnummer=sequence,
        offentligTittel=entry.case_title,
    )
    record = _element(
        "journalpost",
        systemID=UUID(entry.entry_id),
        registreringsID=f"{entry.case_number}-{entry.journal_number}",
        journalaar=entry.journal_year,
        journalsekvensnummer=entry.journal_sequence,
        journalpostnummer=entry.journal_number,
        offentligTittel=entry.title or MASK,
        journaldato=entry.journalled_on,
        dokumentetsDato=entry.dated_on,
        tilgangsrestriksjon=entry.restriction,
        skjermingshjemmel=entry.legal_basis,
    )
    record.append(
        _element(
            "korrespondansepart",
            korrespondanseparttype="Avsender" if entry.journal_type == "I" else "Mottaker",
            korrespondansepartNavn=entry.correspondent or MASK,
        )
    )
    registration = Element("journalregistrering")
    registration.extend([folder, record])
    return registration


def _year_and_sequence(entry: PublicEntry) -> tuple[int, int]:
    """Split a case number. An imported one may lack a year; `mappeID` has the whole number."""
    numbers = _DIGITS.findall(entry.case_number)
    has_year = len(numbers) > 1 and len(numbers[0]) == len("2026")
    return int(numbers[0]) if has_year else entry.journal_year, int(numbers[-1]) if numbers else 0


def _element(name: str, **children: object) -> Element:
    """Return an element with a child for each value that is not empty."""
    element = Element(name)
    for tag, value in children.items():
        if value is not None and (text := clean_line(str(value))):
            SubElement(element, tag).text = text
    return element
