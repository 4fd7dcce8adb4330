"""CSV files and workbooks as spreadsheet programs save them."""

from __future__ import annotations

import io
import zipfile
from datetime import date, datetime

import pytest

from services.chassis.messages.tables import ColumnSpec, TableOptions
from services.chassis.tables import NoTable, read_rows
from services.chassis.tables.columns import match_columns
from services.chassis.tables.numbers import NumericCell, read_number, unambiguous
from tests.support.workbooks import workbook

TABLE = [
    ["Navn", "Orgnr", "Rolle", "Sted"],
    ["Pål Grøft", "311153056", "søker", "Ålesund"],
    ["Ærlige Sæther", "312124718", "leser", "Øvre Årdal"],
]


def csv(separator: str = ";", end: str = "\r\n") -> str:
    return "".join(separator.join(row) + end for row in TABLE)


def refusal(content: bytes) -> NoTable:
    with pytest.raises(NoTable) as refused:
        list(read_rows(content))
    return refused.value


@pytest.mark.parametrize(
    "encoding",
    ["utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "cp1252", "cp850", "mac_roman"],
)
def test_encodings(encoding: str) -> None:
    assert list(read_rows(csv().encode(encoding))) == TABLE


@pytest.mark.parametrize(
    ("name", "encoding"),
    [
        ("O\u2019Brien \u2013 VVS®", "cp1252"),
        ("René Müller", "cp1252"),
        ("René Müller", "cp850"),
        ("René Müller", "mac_roman"),
        ("Sæther", "cp850"),
        ("Sæther", "mac_roman"),
        ("Åse", "cp850"),
        ("Åse", "mac_roman"),
    ],
)
def test_a_few_letters_decide_the_encoding(name: str, encoding: str) -> None:
    assert list(read_rows(f"Navn;Orgnr\n{name};1".encode(encoding)))[1][0] == name


def test_mixed_and_double_encoded_utf8() -> None:
    *first, last = csv().splitlines(keepends=True)
    assert list(read_rows("".join(first).encode() + last.encode("cp1252"))) == TABLE
    assert list(read_rows(csv().encode().decode("cp1252").encode())) == TABLE


@pytest.mark.parametrize("end", ["\r\n", "\n", "\r"])
@pytest.mark.parametrize("separator", [";", ",", "\t", "|"])
@pytest.mark.parametrize(
    "above", ["", "sep={s}{e}", "Brukere, alle; 2026{e}{e}", "Liste{s}{s}{s}{e}Av:{s}Kari{e}"]
)
def test_separators_and_title_rows(separator: str, end: str, above: str) -> None:
    text = above.format(s=separator, e=end) + csv(separator, end)
    assert list(read_rows(text.encode())) == TABLE


def test_blank_rows_and_repeated_headers_are_skipped_and_lines_still_count() -> None:
    header, first, second = csv().splitlines()
    table = read_rows("\n".join(["Tittel", header, first, ";;;", header, second]).encode())
    assert list(table.rows) == [(3, TABLE[1]), (6, TABLE[2])]


def test_cells_are_normalised_and_unwrapped() -> None:
    text = 'Navn;Nr;Mobil;Orgnr\n Pa\u030al\u200b ;"=""00123""";\'+4791234567;311153056.0'
    assert list(read_rows(text.encode()))[1] == ["Pål", "00123", "+4791234567", "311153056"]


@pytest.mark.parametrize(
    ("rows", "why"),
    [
        ('"Kari;1\nPer;2\n', "quotes"),
        ('"Kari;1\n"Per";2\n', "quotes"),
        ("Kari; Kum;1\n", "cells"),
    ],
)
def test_ambiguous_row_is_refused_with_its_line_number(rows: str, why: str) -> None:
    assert refusal(f"Navn;Nr\n{rows}".encode()).facts == {"why": why, "line": 2}


@pytest.mark.parametrize(
    ("rows", "may_be_cut"),
    [("Per;12", True), ("Per;12\n", False), ("Ola;5\nPer;12", False), ("Slutt", False)],
)
def test_a_last_row_that_alone_is_short_is_read_with_a_warning(rows: str, may_be_cut) -> None:
    table = read_rows(f"Navn;Stand;Dato\nKari;1200;1.1.2025\n{rows}".encode())

    assert table.may_be_cut is may_be_cut
    assert list(table)[2:] == [row.split(";") for row in rows.splitlines()]


def test_workbook_cells_of_each_type() -> None:
    noon = datetime(2024, 3, 1, 12, 5)  # noqa: DTZ001 - Excel has no time zones
    row = [311153056, "00123", date(2024, 3, 1), noon, 4.5]
    header = ["Orgnr", "Sak", "Dag", "Tid", "Meter"]
    table = read_rows(workbook({"Saker": [[], [None, "Tittel"], [None, *header], [None, *row]]}))
    cells = ["", "311153056", "00123", "2024-03-01", "2024-03-01 12:05:00", "4.5"]
    assert (table.header_line, list(table.rows)) == (3, [(4, cells)])


def test_the_visible_sheet_with_a_table_is_read() -> None:
    old = [[*TABLE[0], "Merknad"], ["Gammel", 1]]
    sheets = {"Gammel": old, "Tom": [], "Les meg": [["Fyll ut neste ark"]], "Brukere": TABLE}
    table = read_rows(workbook(sheets, hidden="Gammel"))
    assert (table.sheets, table.sheet, list(table)) == (["Les meg", "Brukere"], "Brukere", TABLE)


def test_a_workbook_that_would_fill_the_memory_is_refused() -> None:
    for cell in ("XFD1048576", "CV900000"):
        assert refusal(workbook({"Ark": TABLE}, far_cell=cell)).facts["why"] == "too_large"
    packed = io.BytesIO(workbook({"Ark": TABLE}))
    with (
        zipfile.ZipFile(packed, "a", zipfile.ZIP_DEFLATED, compresslevel=1) as archive,
        archive.open("xl/padding.xml", "w") as part,
    ):
        for _ in range(257):
            part.write(b" " * 2**20)
    assert refusal(packed.getvalue()).facts["why"] == "too_large"


def test_a_truncated_workbook_is_refused() -> None:
    assert refusal(workbook({"Ark": TABLE})[:900]).facts["why"] == "workbook"


def test_a_row_of_values_is_not_the_header_although_it_has_more_text() -> None:
    table = read_rows(b"Navn;Adresse;\nKari;Storgata 1;kari@firma.example\n")
    assert table.header_line == 1


def test_a_formula_that_only_begins_with_a_quote_is_not_unwrapped() -> None:
    assert list(read_rows(b'Navn;Nr\nKari;"=""00""&A1"'))[1] == ["Kari", '="00"&A1']


def test_a_file_without_cells_is_refused() -> None:
    for content in (b";;;\n", workbook({"Tom": []})):
        assert refusal(content).facts == {"why": "empty"}


def test_the_user_can_choose_only_a_sheet_that_exists() -> None:
    content = workbook({"Brukere": TABLE, "Nye": TABLE[:2]})

    assert list(read_rows(content, options=TableOptions(sheet="Nye"))) == TABLE[:2]
    with pytest.raises(NoTable) as refused:
        read_rows(content, options=TableOptions(sheet="Gamle"))
    assert refused.value.facts == {"why": "sheet", "sheets": ["Brukere", "Nye"]}


@pytest.mark.parametrize(
    ("header", "values"),
    [
        (["Stand 2026", "Stand 2025"], {"reading": "12"}),
        (["Stand", "Stand 2025"], {}),
        (["Stand 1", "Stand 2"], {}),
    ],
)
def test_an_empty_cell_falls_back_only_to_an_earlier_year(header, values):
    spec = ColumnSpec(headers={"reading": ["stand"]}, required=[])
    assert match_columns(header, spec, {}).values(["", "12"]) == values


@pytest.mark.parametrize("number", [1.25, 1.125])
def test_a_numeric_cell_keeps_its_value_among_decimal_commas(number: float) -> None:
    assert read_number(unambiguous(NumericCell(number)), ",") == number
