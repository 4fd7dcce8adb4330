"""Messages are valid whatever users have typed."""

from __future__ import annotations

import re
from datetime import UTC, date, datetime
from typing import Any, get_args

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.documents.archive import messages
from services.documents.catalogue import legal_bases
from services.documents.contract.types import JournalType, LetterKind, RecordKind
from services.documents.model import ArchiveCase, ArchiveSettings, CaseAccess, Document, Shielding
from tests.support.arkivmelding import Xml, needs_schemas

LATE = datetime(2026, 3, 13, 23, 30, tzinfo=UTC)
NASTY = st.text(st.sampled_from("\x00\x0b\x1b\ufffe\ud800<>&\"' ./\\\næ😀]"), max_size=6)


def folder(text: str = "Vann", known: ArchiveCase | None = None) -> messages.Folder:
    names = dict.fromkeys(("type_title", "place", "firm_name", "firm_orgnr", "caseworker"), text)
    case = CaseAccess(case_id="case-1", number="VA-1", status="closed", **names)
    case.cadastral_numbers = "0301-164/123/0/4 4601-1/2/3/0"
    placement = dict.fromkeys(("archive_part", "unit", "classification_system", "class_id"), text)
    return messages.Folder(case, date(2026, 3, 1), ArchiveSettings(**placement), known)


def document(text: str = "Plan", **more: Any) -> Document:
    values = {
        **dict.fromkeys(("title", "filename", "correspondent", "uploader_name"), text),
        "id": "document-1",
        "journal_type": "I",
        "journal_number": 3,
        "kind": "ANNET",
        "created_at": LATE,
        "sent_at": LATE,
        "dated_on": date(2026, 3, 2),
        "sha256": "0" * 64,
        "size": 5,
        "media_type": "application/pdf",
    }
    return Document(**values | more)


def shielding(public_title: str = "", basis: str = "PERSONLIGE_FORHOLD") -> Shielding:
    ends_at = datetime(2026, 12, 31, 23, tzinfo=UTC)
    return Shielding(basis=basis, public_title=public_title, ends_at=ends_at)


@needs_schemas
@settings(max_examples=60)
@given(NASTY, st.sampled_from(get_args(JournalType)), st.booleans())
def test_any_text_gives_valid_messages(text: str, journal_type: str, is_shielded: bool) -> None:
    row = document(text, journal_type=journal_type)
    entry = messages.Entry(row, shielding(text) if is_shielded else None)
    manual = ArchiveCase(year=2026, sequence=9, is_manual=True)
    Xml(messages.create_message(folder(text), entry)).validate()
    Xml(messages.create_message(folder(text, manual), entry)).validate()
    Xml(messages.export_message(folder(text), None)).validate()
    Xml(messages.update_message(entry)).validate()


@needs_schemas
def test_every_kind_of_entry_has_listed_codes() -> None:
    kinds = ("FOTO", "LEDNINGSKART", "SITUASJONSPLAN", "MALSATT_SKISSE", "FERDIGATTEST", "ANNET")
    entries = [
        *(messages.Entry(document(letter=each), None) for each in get_args(LetterKind)),
        *(messages.Entry(document(record=each), None) for each in get_args(RecordKind)),
        *(messages.Entry(document(kind=each), None) for each in kinds),
        *(messages.Entry(document(), shielding(basis=b.code)) for b in legal_bases.table().bases),
    ]
    for entry in entries:
        Xml(messages.create_message(folder(), entry)).validate()


@needs_schemas
def test_validation_notices_a_code_that_the_schema_accepts() -> None:
    xml = messages.create_message(folder(), messages.Entry(document(), None))
    with pytest.raises(AssertionError, match="journalstatus"):
        Xml(xml.replace(b"<m:kode>J<", b"<m:kode>Q<")).validate()


@given(NASTY | st.sampled_from(["arkivmelding.xml", "../../x.pdf", "å" * 300 + ".pdf"]))
def test_attachment_names_are_portable(filename: str) -> None:
    name = messages.attachment_name(document(filename))
    assert re.fullmatch(r"3-[a-z0-9-]{1,80}(\.[a-z0-9-]+)?", name)


def test_markup_in_a_title_stays_text() -> None:
    title = "</tittel><x>&amp; Blåbær\x0bveien"
    xml = Xml(messages.create_message(folder(), messages.Entry(document(title), None)))
    assert xml["registrering/tittel"] == "</tittel><x>&amp; Blåbær veien"


@pytest.mark.parametrize(("given", "written"), [("Om @@@", "Om @@@"), ("", "Avskjermet")])
def test_a_shielded_entry_never_has_its_title_as_public_title(given: str, written: str) -> None:
    entry = messages.Entry(document("Om naboens helse"), shielding(given))
    created = Xml(messages.create_message(folder(), entry))
    assert created["registrering/offentligTittel"] == written
    assert Xml(messages.update_message(entry))["offentligTittel"] == written
    assert created["skjerming/skjermingshjemmel"] == legal_bases.reference("PERSONLIGE_FORHOLD")
    assert created["skjermingOpphoererDato"] == "2027-01-01"


@pytest.mark.parametrize(("is_public", "written"), [(False, "true"), (True, "false")])
def test_a_shielding_decides_whether_the_correspondent_is_public(
    is_public: bool, written: str
) -> None:
    held = shielding()
    held.public_correspondent = is_public
    entry = messages.Entry(document(), held)
    assert Xml(messages.create_message(folder(), entry))["korrespondansepart/erSkjermet"] == written
    assert Xml(messages.update_message(entry))["oppdatering/erSkjermet"] == written


def test_dates_are_those_of_oslo() -> None:
    xml = Xml(messages.create_message(folder(), messages.Entry(document(), None)))
    assert (xml["journaldato"], xml["mottattDato"]) == ("2026-03-14", "2026-03-14T00:30:00+01:00")


def test_only_an_export_closes_the_folder() -> None:
    entry = messages.Entry(document(), None)
    assert Xml(messages.create_message(folder(), entry))["saksstatus/kode"] == "B"
    assert Xml(messages.export_message(folder(), entry))["saksstatus/kode"] == "A"


def test_the_file_keeps_its_name_beside_the_one_in_the_container():
    entry = messages.Entry(document("Målsatt skisse.pdf"), None)
    xml, file = (
        Xml(messages.create_message(folder(), entry)),
        "registrering/dokumentbeskrivelse/dokumentobjekt",
    )
    assert xml[f"{file}/filnavn"] == "Målsatt skisse.pdf"
    assert xml[f"{file}/referanseDokumentfil"] == "3-maalsatt-skisse.pdf"
