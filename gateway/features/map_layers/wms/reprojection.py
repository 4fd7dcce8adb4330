"""Reprojection of a picture in UTM to the maps' Web Mercator.

The gateway does it, not the browser: the UTM box around a firm's square shows pipes beyond it.
"""

from __future__ import annotations

import io
from functools import cache
from itertools import pairwise, product
from math import dist

from PIL import Image
from pyproj import Transformer

from gateway.features.map_layers.wms.protocol import UTM, WmsFailed, mercator
from services.cases.contract.types.map_layers import Bounds

CELLS = 8
"""The picture is stretched linearly within each of this many cells in each direction."""
LARGEST_SIDE = 2048
"""In pixels. Some servers refuse larger pictures."""
_NORDIC = (-20.0, 45.0, 50.0, 84.0)
"""The extent outside which Norway's UTM zones are of no use."""


class Reprojection:
    """The picture to ask for in a UTM system, in place of one with these `bounds` in degrees."""

    def __init__(self, system: str, bounds: Bounds, size: tuple[int, int]) -> None:
        (left, bottom), (right, top) = mercator(*bounds[:2]), mercator(*bounds[2:])
        (west, south), (east, north) = mercator(*_NORDIC[:2]), mercator(*_NORDIC[2:])
        self._wanted = width, height = size
        self._lines = [sorted({side * at // CELLS for at in range(CELLS + 1)}) for side in size]
        self._grid = {
            (x, y): _from_mercator(system).transform(
                min(max(left + (right - left) * x / width, west), east),
                min(max(top - (top - bottom) * y / height, south), north),
            )
            for x, y in product(*self._lines)
        }
        eastings, northings = zip(*self._grid.values(), strict=True)
        across, down = max(eastings) - min(eastings), max(northings) - min(northings)
        wanted = dist(self._grid[0, 0], self._grid[size]) / dist((0, 0), size)
        # Pixels must be square, because some servers widen the box otherwise.
        self._pixel = max(wanted, max(across, down) / (LARGEST_SIDE - 1), 0.001)
        self.size = int(across / self._pixel) + 1, int(down / self._pixel) + 1
        left, top = min(eastings), max(northings)
        across, down = (side * self._pixel for side in self.size)
        self.bounds: Bounds = (left, top - down, left + across, top)

    def apply(self, png: bytes) -> bytes:
        """Return the wanted picture, given the server's. Raises WmsFailed."""
        mesh = [
            ((x0, y0, x1, y1), self._pixels((x0, y0), (x0, y1), (x1, y1), (x1, y0)))
            for (x0, x1), (y0, y1) in product(*map(pairwise, self._lines))
        ]
        try:
            with Image.open(io.BytesIO(png), formats=["PNG"]) as served:
                if served.size != self.size:
                    raise WmsFailed("wms_not_wms")
                source = served.convert("RGBA")
        except OSError, ValueError, SyntaxError, Image.DecompressionBombError:
            raise WmsFailed("wms_not_wms") from None
        picture = source.transform(
            self._wanted, Image.Transform.MESH, mesh, Image.Resampling.BILINEAR
        )
        picture.save(written := io.BytesIO(), "PNG", compress_level=3)
        return written.getvalue()

    def _pixels(self, *corners: tuple[int, int]) -> list[float]:
        """Return the x and y of each corner in the server's picture."""
        left, _, _, top = self.bounds
        places = (self._grid[corner] for corner in corners)
        return [each / self._pixel for east, north in places for each in (east - left, top - north)]


@cache
def _from_mercator(system: str) -> Transformer:
    return Transformer.from_pipeline(
        "+proj=pipeline +step +inv +proj=webmerc +ellps=WGS84"
        f" +step +proj=utm +zone={UTM[system]} +ellps=GRS80"
    )
