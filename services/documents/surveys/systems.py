"""The coordinate systems of Norwegian surveys: how files name them, and how to transform them.

The supported systems are defined here as PROJ pipelines, so that each has one datum shift and needs
no grid file. A test compares each with the EPSG registry.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache
from math import dist, isclose, radians

from pyproj import CRS, Proj, Transformer
from pyproj.enums import TransformDirection
from pyproj.exceptions import ProjError

WGS84, EUREF89, WEB_MERCATOR = 4326, 4258, 3857
UTM, WGS84_UTM, ED50_UTM, NTM, NGO = 25800, 32600, 23000, 5100, 27390
"""Base numbers to which the zone or axis is added to get an EPSG code: 25832 is UTM zone 32."""
UTM_ZONES, NTM_ZONES = range(31, 37), range(5, 31)
Coordinates = tuple[Sequence[float], Sequence[float]]
"""Eastings and northings, or longitudes and latitudes."""

_OSLO_MERIDIAN = 10 + 43 / 60 + 22.5 / 3600
_NGO_AXES = dict(enumerate((-28, -14, 0, 15, 37, 61, 85, 110), start=1))
"""The central meridian of each NGO 1948 axis, in sixths of a degree from Oslo."""
_BESSEL_MODIFIED = "+a=6377492.018 +rf=299.1528128"
_NGO_SHIFT = "+x=278.3 +y=93 +z=474.5 +rx=7.889 +ry=0.05 +rz=-6.61 +s=6.21"
_ED50_SHIFT = "+x=-87 +y=-95 +z=-120"
"""EPSG's datum shifts for mainland Norway, accurate to 3 m (NGO 1948) and 7 m (ED50)."""


_GRS80, _INTERNATIONAL = "+ellps=GRS80", "+ellps=intl"
_GRS80_RADIUS = 6_378_137
_SHIFTS = {_INTERNATIONAL: _ED50_SHIFT, _BESSEL_MODIFIED: _NGO_SHIFT}
_SAMPLES = ((5.0, 11.0, 25.0), (59.0, 64.0, 70.0))
"""Longitudes and latitudes at which two projections are compared."""


def _projections() -> dict[int, tuple[str, str]]:
    """Return the projection and the ellipsoid of each projected system.

    EUREF89 and WGS 84 are treated as equal, as EPSG does; they differ by less than a metre.
    """
    found = {WEB_MERCATOR: ("+proj=webmerc", _GRS80)}
    for zone in UTM_ZONES:
        utm = f"+proj=utm +zone={zone}"
        found[UTM + zone] = found[WGS84_UTM + zone] = utm, _GRS80
        found[ED50_UTM + zone] = utm, _INTERNATIONAL
    for zone in NTM_ZONES:
        ntm = f"+proj=tmerc +lat_0=58 +lon_0={zone + 0.5} +x_0=100000 +y_0=1000000"
        found[NTM + zone] = ntm, _GRS80
    for axis, sixths in _NGO_AXES.items():
        ngo = f"+proj=tmerc +lat_0=58 +lon_0={_OSLO_MERIDIAN + sixths / 6}"
        found[NGO + axis] = ngo, _BESSEL_MODIFIED
    return found


def _steps(projection: str, ellipsoid: str) -> str:
    steps = f"+step +inv {projection} {ellipsoid}"
    if ellipsoid not in _SHIFTS:
        return steps
    return (
        f"{steps} +step +proj=push +v_3 +step +proj=cart {ellipsoid}"
        f" +step +proj=helmert {_SHIFTS[ellipsoid]} +convention=position_vector"
        " +step +inv +proj=cart +ellps=GRS80 +step +proj=pop +v_3"
    )


_PROJECTIONS = _projections()
SUPPORTED = {
    **dict.fromkeys((WGS84, EUREF89), "+step +proj=unitconvert +xy_in=deg +xy_out=rad"),
    **{epsg: _steps(*each) for epsg, each in _PROJECTIONS.items()},
}
"""PROJ pipeline steps from each system to longitude and latitude in radians."""
HORIZONTAL_PART: dict[int, int] = {
    **{base + zone: UTM + zone for base in (5940, 6140, 3012) for zone in UTM_ZONES},
    **{base + zone: NTM + zone for base in (5940, 6140) for zone in NTM_ZONES},
    **dict.fromkeys((5942, 6144, 4937), EUREF89),
    4979: WGS84,
}
"""EPSG codes that add heights (NN2000, NN54, ellipsoidal) or an axis order, mapped to the base
system.
"""
NORWEGIAN_CODES: dict[int, int] = {
    **{base + zone: UTM + zone for base in (10982, 10990) for zone in UTM_ZONES},
    **dict.fromkeys((10874, 10875), EUREF89),
}
"""The codes that EPSG has given "ETRS89-NOR [EUREF89]" since 2025, mapped to the same system."""
_SOSI_CODES: dict[int, int] = {
    **{axis: NGO + axis for axis in _NGO_AXES},
    **{zone - 10: UTM + zone for zone in UTM_ZONES},
    **{zone: ED50_UTM + zone for zone in UTM_ZONES},
    **{zone + 30: WGS84_UTM + zone for zone in UTM_ZONES},
    **{zone + 200: NTM + zone for zone in NTM_ZONES},
    84: EUREF89,
    184: WGS84,
}
_HEIGHT_DATUMS = {
    **dict.fromkeys(map(str, (5941, 5942, *range(5945, 5977))), "NN2000"),
    **dict.fromkeys(map(str, (5776, *range(6144, 6177))), "NN54"),
    **dict.fromkeys(("4937", "4979"), "ellipsoidal"),
}
_WORD = re.compile(r"[A-Z]+|[0-9]+")
_DATUMS = {
    ED50_UTM: re.compile(r"\b(?:ED|1950|INTERNATIONAL|INT 19\d\d|HAYFORD|EUR [A-M])\b"),
    WGS84_UTM: re.compile(r"\bWGS\b(?! (?:19)?72)"),
    UTM: re.compile(r"\b(?:EUR 89|EUREF|ETR[SF]|GRS (?:19)?80)\b"),
}
"""Names of a datum or its ellipsoid, with a space between words. `EUR_M` is ArcInfo's ED50."""
_SOME_DATUM = re.compile(
    r"(?<!VERT )\b(?:DATUM(?! NN)|SPHEROID|ELLIPSOID|NGO|NAD|BESSEL|WGS)\b|^PROJECTION UTM ZONE"
)
"""A datum that is named, or that a `.prj` in ArcInfo's keyword format should have named."""
_LONGEST_REMARK = 1000
_DEFINITION = re.compile(r"(?:PROJ|GEOG|GEOD|COMPD_|COMPOUND|BOUND)CR?S ?\[|\+proj=", re.IGNORECASE)
"""The start of well-known text, such as a `.prj` holds, or of a PROJ string."""


def name_of(epsg: int) -> str:
    """Format an EPSG code as `EPSG:25832`."""
    return f"EPSG:{epsg}"


def of_epsg(code: str) -> int | None:
    """Return the supported horizontal system that an EPSG code denotes, or None."""
    value = int(code) if code.isdecimal() and len(code) <= 5 else 0
    return value if value in SUPPORTED else HORIZONTAL_PART.get(value, NORWEGIAN_CODES.get(value))


def of_sosi(code: str) -> int | None:
    """Return the EPSG code for a SOSI or KOF `KOORDSYS` number, or None."""
    return _SOSI_CODES.get(int(code)) if code.isdecimal() and len(code) <= 3 else None


def open_database() -> None:
    """Open PROJ's database, which `of_definition` needs. An open one does not survive a fork."""
    CRS.from_epsg(EUREF89)


def of_definition(definition: str) -> int | None:
    """Return the supported system with this ellipsoid and projection, whatever its name or code."""
    try:
        crs = CRS(definition)
        while crs.is_compound or crs.is_bound:
            crs = crs.source_crs or crs.sub_crs_list[0]
        radius = crs.ellipsoid.semi_major_metre if crs.ellipsoid else 0.0
        if crs.is_geographic:
            in_degrees = isclose(crs.axis_info[0].unit_conversion_factor, radians(1))
            return EUREF89 if in_degrees and round(radius) == _GRS80_RADIUS else None
        given = list(zip(*Proj(crs)(*_SAMPLES), strict=True))
    except ProjError, ValueError:
        return None
    for epsg, (projection, ellipsoid) in _PROJECTIONS.items():
        own = zip(*Proj(f"{projection} {ellipsoid}")(*_SAMPLES), strict=True)
        if (
            max(map(dist, given, own, strict=True)) < 0.1
        ):  # metres; another ellipsoid gives over a hundred
            return epsg
    return None


def from_free_text(text: str) -> int | None:
    """Return the EPSG code named in free text: `EUR89 32`, `ETRS_1989_NTM_Zone_10`,
    `urn:…:EPSG::5972`. A definition is identified by its content alone.
    """
    if definition := _DEFINITION.search(text, 0, _LONGEST_REMARK):
        return of_definition(text[definition.start() :].rstrip("\0 \r\n"))
    words = _WORD.findall(text[:_LONGEST_REMARK].upper())
    utm = _utm_of(words)
    for at, word in enumerate(words):
        following = words[at + 1 : at + 5]
        if word in ("EPSG", "SRID"):  # a version of the registry may come before the code
            found = next(filter(None, map(of_epsg, following)), None)
        elif word in ("UTM", "NTM"):
            found = utm and _zone(utm if word == "UTM" else NTM, following[:2])
        elif word in ("EUR", "EUREF") and "NTM" not in words:
            found = _zone(UTM, following[1:3])
        else:
            found = WGS84 if [word, *following[:1]] == ["CRS", "84"] else None
        if found:
            return found
    return None


def _utm_of(words: list[str]) -> int | None:
    """Return the base code of UTM in the datum that the words name; None if it is unknown.

    Only a text that names no datum at all is taken to mean EUREF89, as `UTM 32` does in Norway.
    """
    named = {base for base, names in _DATUMS.items() if names.search(" ".join(words))}
    if named:
        return min(named) if named <= {UTM, WGS84_UTM} or len(named) == 1 else None
    return None if _SOME_DATUM.search(" ".join(words)) else UTM


def _zone(base: int, words: list[str]) -> int | None:
    zone = next(filter(str.isdecimal, words), "")
    return base + int(zone) if 0 < len(zone) <= 2 and base + int(zone) in SUPPORTED else None


def height_datum_of(text: str) -> str | None:
    """Return the height system named in free text or by an EPSG code: `NN2000`, `EPSG:5972`."""
    words = _WORD.findall(text[:_LONGEST_REMARK].upper())
    for word, following in zip(words, [*words[1:], ""], strict=False):
        if word == "NN" and following in ("2000", "54", "1954"):
            return "NN2000" if following == "2000" else "NN54"
    codes = words[words.index("EPSG") :] if "EPSG" in words else []
    return next((_HEIGHT_DATUMS[code] for code in codes if code in _HEIGHT_DATUMS), None)


def shift_accuracy(epsg: int) -> float:
    """Return the error in metres that the transformation from an old datum may add."""
    return 3.0 if epsg - NGO in _NGO_AXES else 7.0 if epsg - ED50_UTM in UTM_ZONES else 0.0


def is_geographic(epsg: int | None) -> bool:
    """Return whether the system's coordinates are in degrees."""
    return epsg in (WGS84, EUREF89)


def to_degrees(epsg: int, coordinates: Coordinates) -> Coordinates:
    """Convert to longitudes and latitudes.

    A point that the system cannot represent gives infinity.
    """
    return _transformer(epsg).transform(*coordinates)


def transform(source: int, target: int, coordinates: Coordinates) -> Coordinates:
    """Transform coordinates between two supported systems."""
    if source == target:
        return coordinates
    degrees = to_degrees(source, coordinates)
    return _transformer(target).transform(*degrees, direction=TransformDirection.INVERSE)


def in_norway(epsg: int, coordinates: Coordinates) -> list[bool]:
    """Return for each point whether it is in a box around Norway, Svalbard and Jan Mayen."""
    longitudes, latitudes = to_degrees(epsg, coordinates)
    return [
        -10 <= lon <= 34 and 57 <= lat <= 81.5 and abs(north) < 2e7  # projections wrap around
        for lon, lat, north in zip(longitudes, latitudes, coordinates[1], strict=True)
    ]


@cache
def _transformer(epsg: int) -> Transformer:
    degrees = "+step +proj=unitconvert +xy_in=rad +xy_out=deg"
    return Transformer.from_pipeline(f"+proj=pipeline {SUPPORTED[epsg]} {degrees}")
