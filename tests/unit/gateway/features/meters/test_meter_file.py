"""Ordinary variants of a meter file give the same meter."""

from __future__ import annotations

import io
from datetime import date

import openpyxl
import pytest

from gateway.features.meters.meter_file import read_meter_file
from services.cases.meters.rules import decimal_marks, read_meter
from services.chassis.messages import InvalidRequest
from services.chassis.messages.tables import TableOptions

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


def read(content):
    [(_, cells)] = read_meter_file(content, TableOptions(), "nb")[1]
    return read_meter(cells)


@pytest.mark.parametrize("name", VARIANTS)
def test_a_variant_gives_the_same_meter(name):
    meter = read(VARIANTS[name])

    assert (meter.key, meter.plot, meter.address) == ("12345678", "164/123", "øvreve7b")
    assert (meter.reading, meter.read_on) == (1482.125, date(2025, 12, 31))


@pytest.mark.parametrize(
    ("row", "code"),
    [
        ("1,23457E+11;Vei 1", "meter_number_rounded"),
        ("ukjent;Vei 1", "meter_number_invalid"),
        ("1;;164", "meter_place_missing"),
        ("1;Vei 1;;;20.311", "number_ambiguous"),
        ("1;Vei 1;;;-5", "number_invalid"),
        ("1;Vei 1;;;5;i fjor", "meter_date_invalid"),
    ],
)
def test_a_faulty_row_names_its_cause(row, code):
    with pytest.raises(InvalidRequest) as refusal:
        read((HEADER + row).encode())

    assert [each.code for each in refusal.value.errors] == [code]


def test_other_rows_decide_whether_three_digits_are_litres():
    rows = [{"number": "1", "address": "Vei 1", "reading": x} for x in ("20,311", "1482,5")]

    assert read_meter(rows[0], decimal_marks(rows)).reading == 20.311
