"""Sample files of map layers, and a loopback WMS that follows the OGC specification."""

from __future__ import annotations

import io
import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from math import cos, radians
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from PIL import Image, ImageDraw

HERE = (5.3221, 60.39292)
WMS_COLOUR = (255, 0, 255)


def at(east: float, north: float) -> tuple[float, float]:
    """Return the longitude and latitude so many metres from `HERE`."""
    return HERE[0] + east / 111_600 / cos(radians(HERE[1])), HERE[1] + north / 111_420


def corner(east: float, north: float) -> dict[str, float]:
    """Return the same position as a form has it."""
    return dict(zip(("lon", "lat"), at(east, north), strict=True))


def square(east: float, north: float, half: float) -> list[tuple[float, float]]:
    """Return a closed ring around a position."""
    signs = ((-1, -1), (1, -1), (1, 1), (-1, 1), (-1, -1))
    return [at(east + x * half, north + y * half) for x, y in signs]


def feature(kind: str, coordinates: Any, **properties: Any) -> dict[str, Any]:
    """Return a GeoJSON feature."""
    geometry = {"type": kind, "coordinates": coordinates}
    return {"type": "Feature", "properties": properties, "geometry": geometry}


def collection(*features: dict[str, Any], crs: str = "", **members: Any) -> bytes:
    """Return a GeoJSON file."""
    named = {"crs": {"type": "name", "properties": {"name": crs}}} if crs else {}
    return json.dumps(
        {"type": "FeatureCollection", **named, **members, "features": features}
    ).encode()


@dataclass
class Wms:
    """A WMS with the layer `vann`, which inherits its coordinate system from the root layer."""

    version: str = "1.3.0"
    system: str = "EPSG:3857"
    authorization: str = ""
    canned: tuple[int, bytes] | None = None
    origin: str = ""
    manholes: tuple[tuple[float, float], ...] = ()
    """Eastings and northings to draw, in place of the diagonal line."""
    requests: list[dict[str, str]] = field(default_factory=list)

    def answer(self, query: dict[str, str], authorization: str) -> tuple[int, bytes]:
        """Return the status and body of a response."""
        self.requests.append(query)
        key = "CRS" if self.version == "1.3.0" else "SRS"
        if self.canned or authorization != self.authorization:
            return self.canned or (401, b"")
        if query["REQUEST"] == "GetCapabilities":
            return 200, self._capabilities(key).encode()
        if (query["VERSION"], query.get(key)) != (self.version, self.system):
            return 200, exception_report(f"Invalid{key}")
        if not {"LAYERS", "STYLES", "BBOX", "WIDTH", "HEIGHT", "FORMAT"} <= query.keys():
            return 200, exception_report("MissingParameterValue")
        size, png = (int(query["WIDTH"]), int(query["HEIGHT"])), io.BytesIO()
        picture = Image.new("RGBA", size)
        west, south, east, north = map(float, query["BBOX"].split(","))
        for x, y in self.manholes:
            pixel = (x - west) / (east - west) * size[0], (north - y) / (north - south) * size[1]
            ImageDraw.Draw(picture).circle(pixel, 4, WMS_COLOUR)
        if not self.manholes:
            ImageDraw.Draw(picture).line([(0, 0), size], WMS_COLOUR, width=12)
        picture.save(png, "PNG")
        return 200, png.getvalue()

    def _capabilities(self, key: str) -> str:
        layers = (
            f"<Capability><Layer><Title>VA</Title><{key}>{self.system}</{key}>"
            "<Layer><Name>vann</Name><Title>Vann</Title></Layer></Layer></Capability>"
        )
        if key == "CRS":
            start = '<WMS_Capabilities version="1.3.0" xmlns="http://www.opengis.net/wms">'
            return f"{start}{layers}</WMS_Capabilities>"
        return (
            '<!DOCTYPE WMT_MS_Capabilities SYSTEM "WMS_MS_Capabilities.dtd"'
            " [<!ELEMENT VendorSpecificCapabilities EMPTY>]>"
            f'<WMT_MS_Capabilities version="1.1.1">{layers}</WMT_MS_Capabilities>'
        )


def exception_report(code: str) -> bytes:
    """Return a WMS 1.3.0 error document."""
    return (
        '<ServiceExceptionReport version="1.3.0" xmlns="http://www.opengis.net/ogc">'
        f'<ServiceException code="{code}">Refused</ServiceException></ServiceExceptionReport>'
    ).encode()


@contextmanager
def serving_wms(at: tuple[str, int] = ("127.0.0.1", 0)) -> Iterator[Wms]:
    """Serve a WMS, by default on a free loopback port."""
    wms = Wms()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            pairs = parse_qsl(urlsplit(self.path).query, keep_blank_values=True)
            query = {name.upper(): value for name, value in pairs}
            status, body = wms.answer(query, self.headers.get("Authorization", ""))
            with suppress(ConnectionError):
                self.send_response(status)
                self.send_header("Location", f"{wms.origin}/moved")
                self.end_headers()
                self.wfile.write(body)

        def log_message(self, *_: Any) -> None:
            """Log nothing."""

    with ThreadingHTTPServer(at, Handler) as server:
        wms.origin = f"http://{at[0]}:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield wms
        finally:
            server.shutdown()
