"""The parser of typed places."""

from __future__ import annotations

import pytest

from services.chassis.norway.places import parse_street


@pytest.mark.parametrize(
    ("typed", "street", "houses", "flat"),
    [
        ("Lyngbakken 2-4", "Lyngbakken", "2 4", ""),
        ("Lyngbakken 1 – 5", "Lyngbakken", "1 3 5", ""),
        ("Lyngbakken 7A-C", "Lyngbakken", "7a 7b 7c", ""),
        ("Lyngbakken 2, 4 og 8", "Lyngbakken", "2 4 8", ""),
        ("Lyngbakken 12-3", "Lyngbakken", "", ""),
        ("Einerlia 12 B 5003 Bergen", "Einerlia", "12b", ""),
        ("Einerlia 12 H 0150 Oslo", "Einerlia", "12h", ""),
        ("Einerlia 18\n5003 Bergen", "Einerlia", "18", ""),
        ("Einerlia 14 h0101", "Einerlia", "14", "H0101"),
        ("Einerlia 14B, leil. H 0203, 5003 Bergen", "Einerlia", "14b", "H0203"),
        ("Einerlia 14 leilighet nr. 3", "Einerlia", "14", "leil. 3"),
        ("Einerlia 20 (kjeller), 2. etg", "Einerlia", "20", ""),
        ("Solgløtt borettslag, Einerlia 16", "Einerlia", "16", ""),
        ("Blokk 2, Einerlia 16", "Einerlia", "16", ""),
        ("ØVRE VEG 7", "Øvrevn.", "7", ""),
        ("17. mai-plassen 3", "17 mai plass", "3", ""),
    ],
)
def test_an_address_names_its_houses_and_its_flat(typed, street, houses, flat):
    found = parse_street(typed)

    assert found.street_key == parse_street(street).street_key
    assert (found.houses, found.flat) == (set(houses.split()), flat)


def test_a_number_in_the_name_of_a_street_is_not_the_house():
    assert parse_street("Gate 1 12").houses == {"12"}
    assert not parse_street("Gate 1 12").shares_house(parse_street("Gate 2 12"))
