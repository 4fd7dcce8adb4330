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
        ("Nordre 17. mai-plassen 3", "Nordre 17 mai plass 1", "3", ""),
        ("Kong Carl 15. gate 60", "Kong Carl 15 gt", "60", ""),
        ("Kong Olav 5s gate 10 B, 5003 Bergen", "Kong Olav 5s gate", "10b", ""),
        ("Haakon 7. terrasse 2-4", "Haakon 7. terrasse", "2 4", ""),
        ("Oscar 2. gate", "Oscar 2 gt.", "", ""),
        ("Storgata 5 plass 12", "Storgata", "5", ""),
        ("Haugen 5 hytte 12", "Haugen", "5", ""),
        ("Joker 24, Bekkeveien 3", "Bekkeveien", "3", ""),
        ("Bekkeveien 3, Joker 24", "Bekkeveien", "3", ""),
        ("Rema 1000, Haugen 4", "Haugen", "4", ""),
        ("Coop 365, Haugen 4", "Haugen", "4", ""),
        ("Coop 365, Bø 4", "Coop", "", ""),
        ("Bø 3 naust 2", "Bø", "", ""),
        ("Tindegata 12-101", "Tindegata", "12", "leil. 101"),
        ("Vikegata 2, 101", "Vikegata", "2", "leil. 101"),
        ("Vikegata 87, 101", "Vikegata", "87", "leil. 101"),
        ("Vikegata 100-104", "Vikegata", "100 102 104", ""),
        ("Vikegata 101-104", "Vikegata", "101 102 103 104", ""),
        ("Hytte 12", "Hytte", "12", ""),
        ("Vikegata 1-4", "Vikegata", "1 2 3 4", ""),
        ("Vikegata 12-45", "Vikegata", "", ""),
        ("Vikegata 12/14", "Vikegata", "12 14", ""),
        ("Vikegata 12, 164/123", "Vikegata", "12", ""),
        ("Vaskerom 2", "Vaskerom 2", "", ""),
        ("Storgata 1, Kirkegata 2", "Storgata", "", ""),
        ("Gnr. 171 bnr. 1, Haugen 4", "Haugen", "4", ""),
        ("Gnr 171 bnr 1", "", "", ""),
        ("Haugen gnr/bnr 171/1", "Haugen", "", ""),
        ("Haugen 171/1/17", "Haugen", "", ""),
        ("Einerlia 46 i kjeller", "Einerlia", "46", ""),
        *(
            (f"Einerlia 6 {remark}", "Einerlia", "6", "")
            for remark in ("v/Hansen", "v/ Hansen", "u.etg", "u etg", "m/garasje", "c/o Hansen")
        ),
        ("Einerlia 6 m.fl.", "Einerlia", "6", ""),
        ("Einerlia 6 i 2. etasje", "Einerlia", "6", ""),
        ("Einerlia 6 B v/Hansen", "Einerlia", "6b", ""),
        ("Einerlia 6 C/D", "Einerlia", "6c 6d", ""),
        ("Einerlia 6 I 5003 Bergen", "Einerlia", "6i", ""),
        ("Einerlia 46, H101", "Einerlia", "46", "H0101"),
        ("Lyngbakken 7-7B", "Lyngbakken", "7 7b", ""),
        ("Lyngbakken 7A-7", "Lyngbakken", "7 7a", ""),
        ("Haugen 5 Bergen 5003", "Haugen", "5", ""),
        ("Haugen 5 B 12", "Haugen", "5b", ""),
        ("Haugen 5 5003 12", "Haugen", "5", ""),
    ],
)
def test_an_address_names_its_houses_and_its_flat(typed, street, houses, flat):
    found = parse_street(typed)

    assert found.street_key == parse_street(street).street_key
    assert (found.houses, found.flat) == (set(houses.split()), flat)


def test_a_number_in_the_name_of_a_street_is_not_the_house():
    assert parse_street("Gate 1 12").houses == {"12"}
    assert not parse_street("Gate 1 12").shares_house(parse_street("Gate 2 12"))


@pytest.mark.parametrize("typed", ["Felt B", "5003 Bergen", "Haugen 55567815"])
def test_a_letter_a_postcode_or_a_phone_number_is_no_house_number(typed):
    assert parse_street(typed).number is None


def test_a_digit_is_no_house_letter():
    assert [parse_street(typed).letter for typed in ("12 B", "12 3")] == ["b", ""]
