"""Ordinary variants of a meter file give the same meter."""

from __future__ import annotations

import io
from datetime import date
from zipfile import ZipFile

import openpyxl
import pytest

from gateway.features.meters.downloads import swaps_as_workbook
from gateway.features.meters.meter_file import read_meter_file
from services.cases.contract.types.meters import MeterSwapView
from services.cases.meters.rows import RowReader
from services.cases.meters.rules import street_of
from services.chassis.messages import InvalidRequest
from services.chassis.messages.tables import TableOptions
from services.identity.contract.errors import UnreadableFile

HEADER = "Målernummer;Adresse;Gnr;Bnr;Målerstand;Avlest\n"
PLAIN = HEADER + "12345678;Øvre vei 7B;164;123;1482,125;31.12.2025\n"


def workbook():
    book, file = openpyxl.Workbook(), io.BytesIO()
    book.active.append(["Målerliste"])
    book.active.append(HEADER.strip().split(";"))
    book.active.append([12345678, "Øvre vei 7B", 164, 123, 1482.125, date(2025, 12, 31)])
    book.save(file)
    return file.getvalue()


VARIANTS = {
    "windows": PLAIN.replace("\n", "\r\n").encode("cp1252"),
    "unicode text": PLAIN.replace(";", "\t").encode("utf-16"),
    "workbook": workbook(),
    "english": "Serial number,Address,Gnr/bnr,Reading,Read on\n"
    '0012345678,"Øvre veg 7 b, 5003 Bergen",164/123,1482.125,2025-12-31 08:00'.encode(),
    "split address": "Målernr.;Gatenavn;Husnr;Bokstav;Matrikkel;Målerstand (m3);Dato\n"
    "12 345 678;ØVRE VEI;7;B;4601-164/123;1 482,125 m3;31.12.25".encode("utf-8-sig"),
    "floats": PLAIN.replace("78;", "78.0;").replace("164;123", "164.0;123.0").encode(),
    "postcode": PLAIN.replace("7B", "7B 5003 Bergen").encode(),
}


def read_all(content):
    file = read_meter_file(content, TableOptions(), "nb")
    reader = RowReader(date(2026, 12, 30), ["4601"], file.decimal_mark)
    return [reader.read(cells) for batch in file.batches for cells in batch.values()]


def read(content):
    return read_all(content)[-1]


@pytest.mark.parametrize("name", VARIANTS)
def test_a_variant_gives_the_same_meter(name):
    meter = read(VARIANTS[name])

    assert (meter.key, meter.place.plot) == ("12345678", "164/123")
    assert street_of(meter.place.address).is_same_house(street_of("Øvreveien 7 b"))
    assert (meter.reading, meter.read_on) == (1482.125, date(2025, 12, 31))


@pytest.mark.parametrize(
    ("row", "code"),
    [
        ("1,23457E+11;Vei 1", "meter_number_rounded"),
        ("710010 / 710011;Vei 1", "meter_numbers_several"),
        ("1;Vei 1;2026-03-12", "meter_plot_invalid"),
        ("7E+11;Vei 1", "meter_number_rounded"),
        ("1;Nordgård", "meter_house_missing"),
        ("1;Nordgård, 5700 Voss", "meter_house_missing"),
        ("1;Vei 12-3", "meter_house_missing"),
        ("1;Postboks 12", "meter_place_missing"),
        ("1;Vei 1;164/123;124", "meter_columns_differ"),
        ("1;Vei 1;1201-164/123", "meter_municipality"),
        ("1;Vei 1;;;5;01.12.2062", "meter_date_ahead"),
        ("ukjent;Vei 1", "meter_number_invalid"),
        ("1;;164", "meter_place_missing"),
        ("1;Vei 1;;;20.311", "number_ambiguous"),
        ("1;Vei 1;;;-5", "meter_reading_negative"),
        ("1;Vei 1;;;5;i fjor", "meter_date_invalid"),
    ],
)
def test_a_faulty_row_names_its_cause(row, code):
    with pytest.raises(InvalidRequest) as refusal:
        read((HEADER + row).encode())

    assert [each.code for each in refusal.value.errors] == [code]


@pytest.mark.parametrize(
    ("first", "last", "reading"),
    [("1482,5", "412,375", 412.375), ("1482,5", "20.311", 20311), ("1,234.5", "20,311", 20311)],
)
def test_the_whole_file_decides_the_decimal_mark(first, last, reading):
    rows = [f"{n};Vei {n};;;{x}" for n, x in enumerate([first, *["7"] * 1000, last], 1)]

    assert read((HEADER + "\n".join(rows)).encode()).reading == reading


@pytest.mark.parametrize(
    "written",
    [
        "31.12.9999",
        "9999-12-31 00:00:00",
        "1.1.1753",
        "00.00.0000",
        "0",
        "-",
        "Nei",
        "NULL",
        "99991231",
    ],
)
def test_a_stand_in_is_no_date(written):
    assert read(f"Målernr;Adresse;Nedtatt\n1;Vei 1;{written}".encode()).removed_on is None


def test_a_month_first_date_anywhere_refuses_the_file():
    rows = [f"{n};Vei {n};;;5;{x}" for n, x in enumerate([*["12/1/2026"] * 1000, "11/25/2026"], 1)]
    with pytest.raises(UnreadableFile) as refusal:
        read((HEADER + "\n".join(rows)).encode())

    assert (refusal.value.facts["why"], refusal.value.facts["line"]) == ("month_first", 1002)


@pytest.mark.parametrize(
    "headers", ["2026;2024;2025", "26;24;25", "31.12.2025;31.12.2024;30.06.2025"]
)
def test_of_several_years_the_latest_that_has_a_value_is_read(headers):
    header = ";".join(f"Stand {each}" for each in headers.split(";"))
    content = f"Målernr;Adresse;{header}\n1;Vei 1;400;100;250\n2;Vei 2;-;100;250".encode()

    assert [each.reading for each in read_all(content)] == [400, 250]


def test_the_rows_of_a_meter_are_sent_together():
    rows = [f"{n};Vei {n}" for n in (*range(1, 1500), "001")]
    file = read_meter_file((HEADER + "\n".join(rows)).encode(), TableOptions(), "nb")

    assert [({2, 1501} <= batch.keys(), len(batch)) for batch in file.batches] == [
        (True, 1000),
        (False, 500),
    ]


def test_a_number_keeps_the_zeros_that_its_cell_shows():
    book, file = openpyxl.Workbook(), io.BytesIO()
    book.active.append(["Målernummer", "Adresse"])
    book.active.append([710053, "Vei 1"])
    book.active["A2"].number_format = "00000000"
    book.save(file)

    assert read(file.getvalue()).number == "00710053"


def test_a_reading_and_its_date_come_from_the_same_year():
    header = "Målernr;Adresse;Stand 2025;Avlest 2025;Stand 2026;Avlest 2026"
    rows = read_all(
        f"{header}\n1;Vei 1;100;1.12.2025;250;\n2;Vei 2;100;1.12.2025;;1.12.2026".encode()
    )

    assert [(x.reading, x.read_on) for x in rows] == [(250, None), (100, date(2025, 12, 1))]


@pytest.mark.parametrize("status", ["Nedtatt", "Ikke aktiv", "På lager", "0"])
def test_only_a_status_that_says_so_is_imported_as_in_use(status):
    assert read(b"Meter number;Address;Status\n1;Vei 1;I bruk").removed_on is None
    with pytest.raises(InvalidRequest):
        read(f"Målernr;Adresse;Status\n1;Vei 1;{status}".encode())


@pytest.mark.parametrize("dates", ["Avlest dato", "Dato 2026"])
def test_last_years_reading_does_not_get_this_years_date(dates):
    header = f"Målernr;Adresse;Stand 2025;Stand 2026;{dates}"
    lines = "1;Vei 1;900;0;1.12.2026\n2;Vei 2;900;;1.12.2025\n3;Vei 3;900;950;1.12.2026"

    assert [(x.reading, x.read_on) for x in read_all(f"{header}\n{lines}".encode())] == [
        (900, None),
        (900, date(2025, 12, 1)),
        (950, date(2026, 12, 1)),
    ]


@pytest.mark.parametrize(("new_number", "is_swap"), [("7701", True), ("", False)])
@pytest.mark.anyio
async def test_a_removal_is_not_exported_as_a_swap(new_number, is_swap):
    swap = MeterSwapView(
        swap_id="s1",
        reverses=None,
        case_number="2026/1",
        done_on=date(2026, 3, 2),
        property={"kommunenr": "4601", "gnr": 1, "bnr": 1},
        old_number="7700",
        old_reading=1,
        new_number=new_number,
        new_reading=None,
        size="",
    )
    with ZipFile(io.BytesIO((await swaps_as_workbook([swap], "x", "nb")).body)) as book:
        assert any(b">Bytte<" in book.read(part) for part in book.namelist()) == is_swap
