"""The coordinate systems of Norwegian surveys: how files name them, and how to transform them.

The confined process cannot open PROJ's database, so the supported systems are defined here as
PROJ pipelines. A test compares each with the EPSG registry.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache

from pyproj import Transformer
from pyproj.enums import TransformDirection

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


def _old_datum(projection: str, ellipsoid: str, shift: str) -> str:
    return (
        f"+step +inv {projection} {ellipsoid} +step +proj=push +v_3 +step +proj=cart {ellipsoid}"
        f" +step +proj=helmert {shift} +convention=position_vector"
        " +step +inv +proj=cart +ellps=GRS80 +step +proj=pop +v_3"
    )


def _definitions() -> dict[int, str]:
    """Return PROJ pipeline steps from each system to longitude and latitude in radians.

    EUREF89 and WGS 84 are treated as equal, as EPSG does; they differ by less than a metre.
    """
    steps = dict.fromkeys((WGS84, EUREF89), "+step +proj=unitconvert +xy_in=deg +xy_out=rad")
    steps[WEB_MERCATOR] = "+step +inv +proj=webmerc +ellps=WGS84"
    for zone in UTM_ZONES:
        utm = f"+proj=utm +zone={zone}"
        steps[UTM + zone] = steps[WGS84_UTM + zone] = f"+step +inv {utm} +ellps=GRS80"
        steps[ED50_UTM + zone] = _old_datum(utm, "+ellps=intl", _ED50_SHIFT)
    for zone in NTM_ZONES:
        ntm = f"+proj=tmerc +lat_0=58 +lon_0={zone + 0.5} +x_0=100000 +y_0=1000000"
        steps[NTM + zone] = f"+step +inv {ntm} +ellps=GRS80"
    for axis, sixths in _NGO_AXES.items():
        ngo = f"+proj=tmerc +lat_0=58 +lon_0={_OSLO_MERIDIAN + sixths / 6}"
        steps[NGO + axis] = _old_datum(ngo, _BESSEL_MODIFIED, _NGO_SHIFT)
    return steps


SUPPORTED = _definitions()
HORIZONTAL_PART: dict[int, int] = {
    **{base + zone: UTM + zone for base in (5940, 6140, 3012) for zone in UTM_ZONES},
    **{base + zone: NTM + zone for base in (5940, 6140) for zone in NTM_ZONES},
    **dict.fromkeys((5942, 6144, 4937), EUREF89),
    4979: WGS84,
}
"""EPSG codes that add heights (NN2000, NN54, ellipsoidal) or an axis order, mapped to the base
system.
"""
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
_LONGEST_REMARK = 1000


def name_of(epsg: int) -> str:
    """Format an EPSG code as `EPSG:25832`."""
    return f"EPSG:{epsg}"


def of_epsg(code: str) -> int | None:
    """Return the supported horizontal system that an EPSG code denotes, or None."""
    value = int(code) if code.isdecimal() and len(code) <= 5 else 0
    return value if value in SUPPORTED else HORIZONTAL_PART.get(value)


def of_sosi(code: str) -> int | None:
    """Return the EPSG code for a SOSI or KOF `KOORDSYS` number, or None."""
    return _SOSI_CODES.get(int(code)) if code.isdecimal() and len(code) <= 3 else None


def from_free_text(text: str) -> int | None:
    """Return the EPSG code named in free text: `EUR89 32`, `ETRS_1989_NTM_Zone_10`,
    `urn:…:EPSG::5972`.
    """
    words = _WORD.findall(text[:_LONGEST_REMARK].upper())
    utm = ED50_UTM if "ED" in words else WGS84_UTM if "WGS" in words else UTM
    for at, word in enumerate(words):
        following = words[at + 1 : at + 5]
        if word in ("EPSG", "SRID"):  # a version of the registry may come before the code
            found = next(filter(None, map(of_epsg, following)), None)
        elif word in ("UTM", "NTM"):
            found = _zone(utm if word == "UTM" else NTM, following[:2])
        elif word in ("EUR", "EUREF") and "NTM" not in words:
            found = _zone(UTM, following[1:3])
        else:
            found = WGS84 if [word, *following[:1]] == ["CRS", "84"] else None
        if found:
            return found
    return None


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
