"""When two places are one, and what a typed place names. See docs/properties.md."""

from __future__ import annotations

import pytest

from services.chassis.norway.cadastral_cells import WrongCadastralCell, read_cadastral
from services.chassis.norway.same_place import Place

SPELLINGS = [
    ("Aske allé 5", "ASKE ALLE 5", "Askealléen 5"),
    ("Blåklokkestien 5", "Blaaklokkestien 5", "BLAKLOKKESTI 5"),
    ("Sankt Hans gate 5", "St. Hans gate 5", "St.Hansgt. 5"),
    ("Tjønnmyrveien 7B", "Tjønnmyrvegen 7 b", "Tjoennmyrvn. 7B"),
    ("Øvre vei 7", "Øvreveien 7", "Ovre v. 7"),
    ("Gamle Drammensvei 2", "Gml. Drammensveg 2"),
    ("Almegata 12", "Almegata 12 2 et.", "Almegaten 12 2"),
    (
        "Kvernhaugen 3",
        "Kvernhaugen 3 verksted 2",
        "Kvernhaugen 3 naust 2",
        "Coop 365, Kvernhaugen 3",
    ),
]
"""Each row has the spellings of one address."""


def at(address="", plot="", fnr=0, snr=0, kommunenr=""):
    return Place(kommunenr, plot, fnr, snr, address)


@pytest.mark.parametrize("spellings", SPELLINGS, ids=lambda each: each[0])
def test_every_spelling_names_its_address_and_no_other(spellings):
    for typed in spellings:
        assert [x for x in SPELLINGS if at(x[0]).may_be(at(typed))] == [spellings]
        assert [x for x in SPELLINGS if at(x[0]).is_named(typed)] == [spellings]


@pytest.mark.parametrize(
    ("other", "is_same"),
    [
        (at("Christian Krohgs vei 5", "164/123"), True),
        (at("Krogsveien 5", "164/123"), True),
        (at("Krogsveien 5"), False),
        (at("Chr. Krohgs vei 7", "164/123"), False),
        (at("Chr. Krohgs vei 5B", "164/123"), False),
        (at("Chr. Krohgs vei 5", "164/124"), False),
        (at("Chr. Krohgs vei 5", kommunenr="4602"), False),
        (at("Chr. Krohgs vei 3-7"), True),
        (at("Chr. Krohgs vei 5, H0201"), False),
        (at("Chr. Krohgs vei 5-101"), True),
        (at("Chr. Krohgs vei 5", "164/123", snr=3), False),
        (at("", "164/123"), True),
        (at("", "164/123", fnr=2), False),
        (at("Chr. Krohgs vei"), False),
    ],
)
def test_the_plot_and_the_house_number_win_over_the_street(other, is_same):
    place = at("Chr. Krohgs vei 5, H0101", "164/123", snr=2, kommunenr="4601")

    assert (place.may_be(other), other.may_be(place)) == (is_same, is_same)


@pytest.mark.parametrize(
    ("address", "typed", "is_named"),
    [
        ("Storgata 5", "gnr. 164 bnr. 123", True),
        ("Storgata 5", "164/124", False),
        ("Storgata 5", "Storgata", False),
        ("Storgata 5", "Storgata 1-99", False),
        ("Storgata 5-7", "Storgata 7", True),
        ("Nordgård", "NORDGAARD", True),
        ("", "Storgata 5", False),
        ("", "?", False),
    ],
)
def test_a_typed_place_must_name_the_house_or_the_plot(address, typed, is_named):
    assert at(address, "164/123").is_named(typed) is is_named


@pytest.mark.parametrize(
    ("kommunenr", "gnr", "served", "result"),
    [
        *(
            (x, "1/2", ["4601"], "4601")
            for x in ("4601", "4 601", "4.601", "4601,0", "4601 Bergen")
        ),
        ("301", "1/2", ["0301"], "0301"),
        ("Bergen", "1/2", ["4601"], None),
        ("1201", "1/2", ["4601"], "4601"),
        ("1201", "1/2", [], "4601"),
        ("4601", "1201-1/2", ["4601"], "4601"),
        *((halden, "1/2", ["3101"], "3101") for halden in ("0101", "101", "3001")),
        ("1246", "1/2", ["4626"], "unserved"),  # Fjell was merged into Øygarden
        ("4602", "1/2", ["4601"], "unserved"),
        ("", "4602-1/2", ["4601"], "unserved"),
        ("4601", "4602-1/2", ["4601", "4602"], "differs"),
        ("46010", "1/2", ["4601"], "invalid"),
    ],
)
def test_a_municipality_number_is_read_converted_or_reported(kommunenr, gnr, served, result):
    try:
        found = read_cadastral({"kommunenr": kommunenr, "gnr": gnr}, served).kommunenr
    except WrongCadastralCell as wrong:
        found = wrong.why

    assert found == result
