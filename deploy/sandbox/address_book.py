"""The sandbox's fictional addresses, in the response format of Kartverket's address API."""

import math
from pathlib import Path
from typing import Any

import yaml

from services.chassis.geometry import METRES_PER_DEGREE

FILE = Path(__file__).with_name("addresses.yaml")
EPSG = "EPSG:4258"
HOUSE_SPACING = 0.00018
"""Degrees of latitude between neighbouring houses, about twenty metres."""
Address = dict[str, Any]


def load(path: Path = FILE) -> list[Address]:
    """Load all addresses, expanding each street into its house numbers."""
    source = yaml.safe_load(path.read_text(encoding="utf-8"))
    places = source["places"]
    rows = [
        {
            **street,
            "number": number,
            "bnr": street["first_bnr"] + number,
            "lat": round(street["lat"] + HOUSE_SPACING * at, 6),
        }
        for street in source["streets"]
        for at, number in enumerate(street["numbers"])
    ]
    return [_address(row, places[row["place"]]) for row in [*rows, *source["single"]]]


def distance(address: Address, lat: float, lon: float) -> float:
    """Return the metres between an address and a point, using a flat-earth approximation."""
    point = address["representasjonspunkt"]
    north = (point["lat"] - lat) * METRES_PER_DEGREE
    east = (point["lon"] - lon) * METRES_PER_DEGREE * math.cos(math.radians(lat))
    return math.hypot(north, east)


def _address(row: Address, place: Address) -> Address:
    street = "name" in row
    fnr = row.get("fnr", 0)
    number = f"{row['number']}{row.get('letter', '')}" if street else ""
    own = f"{row['name']} {number}" if street else _cadastral(row, fnr)
    extra = row.get("extra", "")
    return {
        "adressenavn": row.get("name", ""),
        "adressetekst": f"{extra}, {own}" if extra else own,
        "adressetilleggsnavn": extra or None,
        "adressekode": row.get("code", 0),
        "nummer": row.get("number", 0),
        "bokstav": row.get("letter", ""),
        "kommunenummer": place["kommunenummer"],
        "kommunenavn": place["kommunenavn"],
        "gardsnummer": row["gnr"],
        "bruksnummer": row["bnr"],
        "festenummer": fnr,
        "undernummer": None,
        "bruksenhetsnummer": ["H0101"] if street else [],
        "objtype": "Vegadresse" if street else "Matrikkeladresse",
        "poststed": place["poststed"],
        "postnummer": row["postnummer"],
        "adressetekstutenadressetilleggsnavn": own,
        "stedfestingverifisert": True,
        "representasjonspunkt": {"epsg": EPSG, "lat": row["lat"], "lon": row["lon"]},
        "oppdateringsdato": "2024-05-14T08:00:00",
    }


def _cadastral(row: Address, fnr: int) -> str:
    return "/".join(str(part) for part in (row["gnr"], row["bnr"], fnr) if part)
