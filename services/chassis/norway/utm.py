"""Conversion between latitude/longitude and Norwegian projected coordinates in metres.

Uses Krüger's third-order series on GRS 80, accurate to a millimetre within the zone and to a few
centimetres across all of Norway. EUREF89 and WGS 84 are treated as equal, since their half-metre
difference does not matter for routing cases.
"""

from __future__ import annotations

from dataclasses import dataclass
from math import asin, atan2, atanh, cos, cosh, degrees, hypot, radians, sin, sinh, sqrt

AXIS, FLATTENING = 6_378_137.0, 1 / 298.257222101
_N = FLATTENING / (2 - FLATTENING)
_RADIUS = AXIS / (1 + _N) * (1 + _N**2 / 4 + _N**4 / 64)
_ALPHA = (
    _N / 2 - 2 * _N**2 / 3 + 5 * _N**3 / 16,
    13 * _N**2 / 48 - 3 * _N**3 / 5,
    61 * _N**3 / 240,
)
_BETA = (
    _N / 2 - 2 * _N**2 / 3 + 37 * _N**3 / 96,
    _N**2 / 48 + _N**3 / 15,
    17 * _N**3 / 480,
)
_DELTA = (2 * _N - 2 * _N**2 / 3 - 2 * _N**3, 7 * _N**2 / 3 - 8 * _N**3 / 5, 56 * _N**3 / 15)
_E = 2 * sqrt(_N) / (1 + _N)


@dataclass(frozen=True)
class Projection:
    """A transverse Mercator projection (UTM, NTM)."""

    central_meridian: float
    """Longitude of the central meridian, in degrees."""
    scale: float
    false_easting: float
    false_northing: float = 0.0
    """Northing of the equator, in metres."""

    def to_plane(self, lat: float, lon: float) -> tuple[float, float]:
        """Convert latitude and longitude in degrees to easting and northing in metres."""
        phi, lam = radians(lat), radians(lon - self.central_meridian)
        t = sinh(atanh(sin(phi)) - _E * atanh(_E * sin(phi)))
        xi, eta = atan2(t, cos(lam)), atanh(sin(lam) / hypot(1, t))
        north = xi + sum(a * sin(2 * j * xi) * cosh(2 * j * eta) for j, a in enumerate(_ALPHA, 1))
        east = eta + sum(a * cos(2 * j * xi) * sinh(2 * j * eta) for j, a in enumerate(_ALPHA, 1))
        metres = self.scale * _RADIUS
        return self.false_easting + metres * east, self.false_northing + metres * north

    def to_degrees(self, east: float, north: float) -> tuple[float, float]:
        """Convert easting and northing in metres to latitude and longitude in degrees."""
        metres = self.scale * _RADIUS
        xi, eta = (north - self.false_northing) / metres, (east - self.false_easting) / metres
        up = xi - sum(b * sin(2 * j * xi) * cosh(2 * j * eta) for j, b in enumerate(_BETA, 1))
        side = eta - sum(b * cos(2 * j * xi) * sinh(2 * j * eta) for j, b in enumerate(_BETA, 1))
        chi = asin(sin(up) / cosh(side))
        phi = chi + sum(d * sin(2 * j * chi) for j, d in enumerate(_DELTA, 1))
        return degrees(phi), self.central_meridian + degrees(atan2(sinh(side), cos(up)))


def utm(zone: int) -> Projection:
    """Return the EUREF89 UTM projection of a zone (EPSG 25800 + zone); Norway uses 32, 33, 35."""
    return Projection(6.0 * zone - 183, 0.9996, 500_000.0)


def ntm(zone: int) -> Projection:
    """Return the EUREF89 NTM projection of a one-degree zone, 5-30 (EPSG 5100 + zone)."""
    _, latitude_58 = Projection(zone + 0.5, 1.0, 0.0).to_plane(58, zone + 0.5)
    return Projection(zone + 0.5, 1.0, 100_000.0, 1_000_000.0 - latitude_58)


def projection(epsg: int) -> Projection | None:
    """Return the UTM or NTM projection with this EPSG code, or None for any other code."""
    if epsg - 25800 in range(31, 37):
        return utm(epsg - 25800)
    return ntm(epsg - 5100) if epsg - 5100 in range(5, 31) else None


def utm_zone_of(epsg: int) -> int:
    """Return the UTM zone (32, 33 or 35) that is used where a UTM or NTM system applies."""
    meridian = (projection(epsg) or utm(32)).central_meridian
    return 32 if meridian < 12 else 33 if meridian < 22 else 35


def to_utm32(lat: float, lon: float) -> tuple[float, float]:
    """Convert degrees to UTM zone 32, the system in which the utilities' zones are stored."""
    return utm(32).to_plane(lat, lon)
