"""A map tile server that draws a fictional town.

Tiles are 256-pixel SVG images with standard Web Mercator numbering, like Kartverket's.
"""

import math
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated, Any
from xml.sax.saxutils import escape

import yaml
from fastapi import APIRouter, Response
from fastapi import Path as InPath

from .address_book import Address, load

FILE = Path(__file__).with_name("landscape.yaml")
SIZE, MAX_ZOOM = 256, 20
GROUND = "#f3f1ea"
FILLS = {"water": "#c5dcea", "green": "#d6e6cd"}
METRES_WIDE = {"main": 11, "street": 6}
HOUSE_METRES = 11
NAMES_FROM, NUMBERS_FROM = 15, 17
"""The lowest zoom levels that show street names and house numbers."""
Corner = tuple[float, float]
Zoom = Annotated[int, InPath(ge=0, le=MAX_ZOOM)]


class Tile:
    """One map tile. The browser clips any geometry outside its edges."""

    def __init__(self, z: int, x: int, y: int) -> None:
        self.z, self._x, self._y = z, x, y

    def pixel(self, lat: float, lon: float) -> Corner:
        """Convert a coordinate to pixels from the tile's upper left corner."""
        size = SIZE << self.z
        north = math.asinh(math.tan(math.radians(lat)))
        return (
            round((lon + 180) / 360 * size - self._x * SIZE, 1),
            round((1 - north / math.pi) / 2 * size - self._y * SIZE, 1),
        )

    def pixels(self, metres: float, least: float) -> float:
        """Convert metres to pixels at the town's latitude, with a minimum of `least`."""
        return round(max(least, metres * (1 << self.z) / 77_300), 1)

    def line(self, corners: list[Corner]) -> str:
        """Format coordinates as an SVG `points` attribute."""
        return " ".join(f"{x},{y}" for x, y in (self.pixel(*corner) for corner in corners))

    def draw(self, landscape: dict[str, Any], houses: list[Address]) -> str:
        """Render the tile as an SVG document."""
        parts = [*self._ground(landscape), *self._houses(houses), *self._names(landscape)]
        return (
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{SIZE}" height="{SIZE}" '
            f'viewBox="0 0 {SIZE} {SIZE}" font-family="sans-serif" font-size="12" '
            f'text-anchor="middle"><rect width="{SIZE}" height="{SIZE}" fill="{GROUND}"/>'
            f"{''.join(parts)}</svg>"
        )

    def _ground(self, landscape: dict[str, Any]) -> Iterator[str]:
        for area in landscape["areas"]:
            yield f'<polygon points="{self.line(area["corners"])}" fill="{FILLS[area["kind"]]}"/>'
        for edge, colour in ((2, "#cfc8b8"), (0, "#fff")):
            for road in landscape["roads"]:
                wide = self.pixels(METRES_WIDE[road["kind"]], 1) + edge
                yield (
                    f'<polyline points="{self.line(road["corners"])}" fill="none" '
                    f'stroke="{colour}" stroke-width="{wide}" stroke-linejoin="round"/>'
                )

    def _houses(self, houses: list[Address]) -> Iterator[str]:
        wide = self.pixels(HOUSE_METRES, 0)
        for house in houses if self.z >= NAMES_FROM else ():
            x, y = self.pixel(*_place(house))
            yield (
                f'<rect x="{x - wide / 2:.1f}" y="{y - wide / 2:.1f}" width="{wide}" '
                f'height="{wide}" fill="#dccfb9" stroke="#a89a80"/>'
            )
            if self.z >= NUMBERS_FROM and house["nummer"]:
                number = f"{house['nummer']}{house['bokstav']}"
                yield f'<text x="{x + wide / 2 + 9:.1f}" y="{y + 4}" fill="#5c5344">{number}</text>'

    def _names(self, landscape: dict[str, Any]) -> Iterator[str]:
        for area in landscape["areas"]:
            yield self._name(area["name"], area["label"], "#3f6a82")
        for road in landscape["roads"]:
            yield self._name(road["name"], road["corners"][road["at"]], "#3d3830")

    def _name(self, name: str, at: Corner, colour: str) -> str:
        if self.z < NAMES_FROM:
            return ""
        x, y = self.pixel(*at)
        return (
            f'<text x="{x}" y="{y + 4}" fill="{colour}" stroke="{GROUND}" stroke-width="3" '
            f'paint-order="stroke">{escape(name)}</text>'
        )


def routes() -> APIRouter:
    """Return a router that serves tiles by zoom, column and row."""
    landscape = yaml.safe_load(FILE.read_text(encoding="utf-8"))
    houses = load()
    router = APIRouter(tags=["Kart"])

    @router.get("/kart/{z}/{x}/{y}.svg")
    async def tile(z: Zoom, x: int, y: int) -> Response:
        picture = Tile(z, x, y).draw(landscape, houses)
        return Response(
            picture, media_type="image/svg+xml", headers={"Cache-Control": "max-age=600"}
        )

    return router


def _place(house: Address) -> Corner:
    point = house["representasjonspunkt"]
    return point["lat"], point["lon"]
