"""Fictional survey files in the formats that surveying software exports."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence

Measured = tuple[str, float, float, float | None]
"""An object's code, easting, northing and height."""
EAST, NORTH = 297_750.0, 6_700_950.0
"""An easting and northing in UTM zone 32, next to the property at `PLACE`."""
PLACE = (60.3941, 5.3291)
MANHOLE: Measured = ("KUM", EAST, NORTH, 12.345)
PIPE: tuple[Measured, ...] = (
    ("VL", EAST, NORTH, 10.5),
    ("VL", EAST + 8.25, NORTH + 2.5, 10.25),
    ("VL", EAST + 15, NORTH + 4, 10.1),
)


def sosi(
    single: Sequence[Measured] = (MANHOLE,),
    joined: Sequence[Measured] = PIPE,
    *,
    charset: str = "UTF-8",
    system: str = "22",
    unit: str = "0.001",
    end: str = ".SLUTT",
) -> str:
    """Return a SOSI file: integer multiples of the unit from an origin, northing first."""
    origin = (6_700_000, 297_000)
    size = float(unit or 1)

    def placed(each: Measured) -> str:
        _, east, north, height = each
        numbers = [north - origin[0], east - origin[1], *([] if height is None else [height])]
        return " ".join(str(round(number / size)) for number in numbers)

    def name(each: Measured) -> str:
        return "..NØ" if each[3] is None else "..NØH"

    head = [
        ".HODE",
        f"..TEGNSETT {charset}",
        "..TRANSPAR",
        *([f"...KOORDSYS {system}"] if system else []),
        f"...ORIGO-NØ {origin[0]} {origin[1]}",
        *([f"...ENHET {unit}"] if unit else []),
        "..OMRÅDE ...MIN-NØ 6700000 297000 ...MAX-NØ 6701000 298000",
        "..SOSI-VERSJON 4.5  ! laget for en prøve",
    ]
    points = [
        line
        for at, each in enumerate(single, start=1)
        for line in (f".PUNKT {at}:", f"..OBJTYPE {each[0]}", name(each), placed(each))
    ]
    curve = [".KURVE 900:", f"..OBJTYPE {joined[0][0]}", name(joined[0])] if joined else []
    return "\n".join([*head, *points, *curve, *map(placed, joined), end, ""])


def kof(
    single: Sequence[Measured] = (MANHOLE,),
    joined: Sequence[Measured] = PIPE,
    *,
    system: str = "22",
    units: str = "$11100000000",
    end: str = " 09 99",
) -> str:
    """Return a fixed-width KOF file: northing first, unless `units` specifies easting."""

    def row(at: int, each: Measured) -> str:
        code, east, north, height = each
        first, second = (east, north) if units.startswith("$2") else (north, east)
        up = "" if height is None else f"{height:8.3f}"
        return f" 05 {at:<10} {code:<8} {first:12.3f} {second:11.3f} {up}".rstrip()

    rows = [
        " 00 Eksempelveien 1, avløp",
        f" 01 EKSEMPEL     18122026   2 {system:>7} 4601 {units} NN",
        *(row(at, each) for at, each in enumerate(single, start=1)),
        *([" 09 91"] if joined else []),
        *(row(at, each) for at, each in enumerate(joined, start=100)),
        *([end] if joined and end else []),
    ]
    return "\n".join([*rows, ""])


def gmi(
    single: Sequence[Measured] = (MANHOLE,),
    joined: Sequence[Measured] = PIPE,
    *,
    system: str = "25832",
    end: str = "[END]",
) -> str:
    """Return a GMI file: field definitions, then lines and points, with easting first."""

    def placed(each: Measured) -> str:
        return " ".join(str(number) for number in each[1:] if number is not None)

    points = [
        line
        for at, each in enumerate(single, start=1)
        for line in (f":P {at}", f"_FIELDVALUES {each[0]};ny;", "/XYZ", placed(each))
    ]
    curve = [":L 1", f"_FIELDVALUES {joined[0][0]};110;", "/XYZ"] if joined else []
    return "\n".join(
        [
            "[GMIFILE_ASCII]",
            "_VERSION 2",
            *([f"COSYS_EPSG {system}"] if system else []),
            "[L_]",
            "_FIELDNAMES Tema;Dimensjon;",
            "[P_]",
            "_FIELDNAMES Tema;Merknad;",
            "[+L_]",
            *curve,
            *map(placed, joined),
            "[+P_]",
            *points,
            end,
            "",
        ]
    )


def geojson(
    single: Sequence[Measured] = (MANHOLE,),
    joined: Sequence[Measured] = PIPE,
    *,
    system: str = "urn:ogc:def:crs:EPSG::25832",
) -> str:
    """Return GeoJSON in metres, one feature per line, with a 2008-style `crs` member."""

    def feature(kind: str, code: str, coordinates: object) -> str:
        geometry = {"type": kind, "coordinates": coordinates}
        return json.dumps(
            {"type": "Feature", "properties": {"Tema": code}, "geometry": geometry},
            ensure_ascii=False,
        )

    def placed(each: Measured) -> list[float]:
        return [number for number in each[1:] if number is not None]

    features = [feature("Point", each[0], placed(each)) for each in single]
    if joined:
        features.append(feature("LineString", joined[0][0], [placed(each) for each in joined]))
    named = f'"crs": {{"type": "name", "properties": {{"name": "{system}"}}}},\n' if system else ""
    body = ",\n".join(features)
    return f'{{"type": "FeatureCollection",\n{named}"features": [\n{body}\n]}}\n'


WRITERS: dict[str, Callable[..., str]] = {"sosi": sosi, "kof": kof, "gmi": gmi, "geojson": geojson}
"""The writer for each survey format, by its name in the catalogue."""
GOOD = {format: write() for format, write in WRITERS.items()}
