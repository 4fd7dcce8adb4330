"""Bulk-load a layer of synthetic pipes directly into the cases database.

The segments are 25 m long and form a street grid around the demo's location, about 8 km square for
200,000. A box of 300 m then holds about 300 of them, as in a town centre.
"""

from __future__ import annotations

from math import ceil, cos, radians, sqrt

import psycopg2

from services.chassis.ids import new_id

COUNT = 200_000
CENTRE = (5.3245, 60.3925)
"""Longitude and latitude."""
_NORTH = 25 / 111_400
_EAST = _NORTH / cos(radians(CENTRE[1]))
_SEGMENTS = """
INSERT INTO map_object (utility, import_id, extent, paths, name, network, dimension, material)
SELECT %(utility)s, %(id)s, box(point(x, y), point(x + dx, y + dy)),
    jsonb_build_array(jsonb_build_array(
        jsonb_build_array(x, y), jsonb_build_array(x + dx, y + dy))),
    (ARRAY['VL', 'SP', 'OV'])[n %% 3 + 1], (ARRAY['water', 'sewage', 'stormwater'])[n %% 3 + 1],
    (ARRAY['110', '160', '200', '250'])[n %% 4 + 1], (ARRAY['PE', 'PVC'])[n %% 2 + 1]
FROM generate_series(0, %(count)s - 1) AS n, LATERAL (
    SELECT round(%(lon)s + (n / 2 %% %(side)s - %(side)s / 2) * %(east)s, 7) AS x,
        round(%(lat)s + (n / 2 / %(side)s - %(side)s / 2) * %(north)s, 7) AS y,
        round(n %% 2 * %(east)s, 7) AS dx, round((1 - n %% 2) * %(north)s, 7) AS dy) AS segment;
INSERT INTO map_layer (
    id, utility, code, name, kind, origin, import_id, objects, skipped, updated_at, updated_by)
VALUES (%(id)s, %(utility)s, %(id)s, 'Ledninger', 'pipes', 'bench', %(id)s, %(count)s, 0,
    now(), '');
ANALYZE map_object
"""


def copy_pipes(superuser_url: str, database: str, utility: str, count: int = COUNT) -> None:
    """Add one layer of `count` pipe segments to a utility, unless it was added earlier."""
    address = superuser_url.replace("postgresql+psycopg2", "postgresql").rpartition("/")[0]
    grid = {"lon": CENTRE[0], "lat": CENTRE[1], "east": _EAST, "north": _NORTH}
    layer = {"utility": utility, "id": new_id(), "count": count, "side": ceil(sqrt(count / 2))}
    connection = psycopg2.connect(f"{address}/{database}")
    try:
        with connection, connection.cursor() as cursor:
            cursor.execute("SELECT 1 FROM map_layer WHERE origin = 'bench'")
            if cursor.fetchone() is None:
                cursor.execute(_SEGMENTS, grid | layer)
    finally:
        connection.close()


def lookup_path(east: float = 0, north: float = 0) -> str:
    """Return the staff look-up of a 300 m square, so many metres from the centre."""
    lon, lat = CENTRE[0] + east / 25 * _EAST, CENTRE[1] + north / 25 * _NORTH
    box = (lon - 6 * _EAST, lat - 6 * _NORTH, lon + 6 * _EAST, lat + 6 * _NORTH)
    return "/api/v1/operator/map-features?bbox=" + ",".join(f"{each:.6f}" for each in box)
