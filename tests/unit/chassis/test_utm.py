"""Map projections, checked against published or defined coordinates."""

from __future__ import annotations

import pytest

from services.chassis.norway.utm import ntm, projection, to_utm32, utm


@pytest.mark.parametrize(
    ("lat", "lon", "east", "north"),
    [
        (0.0, 9.0, 500_000.0, 0.0),
        (60.0, 9.0, 500_000.0, 6_651_411.190),
        (60.0, 6.0, 332_705.179, 6_655_205.484),
        (60.0, 12.0, 667_294.821, 6_655_205.484),
    ],
)
def test_known_points(lat: float, lon: float, east: float, north: float) -> None:
    found = to_utm32(lat, lon)
    assert found == pytest.approx((east, north), abs=0.01)


def test_the_zone_is_symmetric_about_its_meridian() -> None:
    west, east = to_utm32(60.39, 5.32), to_utm32(60.39, 12.68)
    assert west[1] == pytest.approx(east[1], abs=1e-6)
    assert west[0] - 500_000 == pytest.approx(500_000 - east[0], abs=1e-6)


@pytest.mark.parametrize(
    ("epsg", "lat", "lon"),
    [(25832, 60.39, 5.32), (25833, 69.65, 18.95), (25835, 70.1, 29.0), (5110, 59.91, 10.75)],
)
def test_projection_round_trips(epsg: int, lat: float, lon: float) -> None:
    plane = projection(epsg)
    assert plane is not None
    assert plane.to_degrees(*plane.to_plane(lat, lon)) == pytest.approx((lat, lon), abs=1e-8)


def test_zone_origins_match_their_definitions() -> None:
    """The expected values are the parameters of EPSG:25833 and EPSG:5110."""
    assert utm(33).to_plane(0, 15) == pytest.approx((500_000, 0))
    assert ntm(10).to_plane(58, 10.5) == pytest.approx((100_000, 1_000_000))
    assert projection(4326) is None
