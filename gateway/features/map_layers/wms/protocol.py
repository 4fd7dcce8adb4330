"""The requests and XML documents of WMS 1.3.0 and 1.1.1."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from math import asinh, radians, tan
from urllib.parse import parse_qsl, quote, urlencode, urlsplit
from xml.etree.ElementTree import Element, ParseError, fromstring

from services.cases.contract.types.map_layers import Bounds
from services.chassis.messages import Message

VERSIONS = ("1.3.0", "1.1.1")
UTM = {
    f"EPSG:{base + zone}": zone for base in (25800, 32600, 10990) for zone in (33, 32, 35, 34, 36)
}
"""The zones, by their codes in ETRS89, WGS 84 and Norway's own EUREF89."""
SYSTEMS = ("EPSG:3857", "CRS:84", "EPSG:4326", "EPSG:4258", *UTM, "EPSG:10875")
"""The usable coordinate systems, in order of preference. Pictures in UTM must be reprojected."""
_LATITUDE_FIRST = ("EPSG:4326", "EPSG:4258", "EPSG:10875")
"""Version 1.3.0 follows EPSG's axis order. Version 1.1.1 always has the longitude first."""
_OWN_PARAMETERS = frozenset(
    {
        *("SERVICE", "VERSION", "REQUEST", "LAYERS", "STYLES", "CRS", "SRS", "BBOX"),
        *("WIDTH", "HEIGHT", "FORMAT", "TRANSPARENT", "EXCEPTIONS"),
    }
)
_EARTH_RADIUS = 6_378_137.0
_NAMES_SHOWN = 20


class WmsFailed(Exception):
    """The WMS cannot be used. `code` is the field error that names the cause."""

    def __init__(self, code: str, field: str = "url", **facts: str | int) -> None:
        super().__init__(code)
        self.code, self.field, self.facts = code, field, facts


class Connection(Message):
    """How to get pictures from one WMS."""

    url: str
    layers: list[str]
    username: str = ""
    password: str = ""
    version: str = VERSIONS[0]
    system: str = SYSTEMS[0]


def capabilities_url(url: str) -> str:
    """Return the GetCapabilities request. A server that lacks 1.3.0 answers in a lower version."""
    return _with(url, {"VERSION": VERSIONS[0], "REQUEST": "GetCapabilities"})


def map_url(connection: Connection, bounds: Bounds, width: int, height: int) -> str:
    """Return the GetMap request for a transparent PNG in the layers' default styles.

    `bounds` are in metres for a UTM system, and otherwise in degrees.
    """
    west, south, east, north = bounds
    is_newest = connection.version == VERSIONS[0]
    if connection.system == "EPSG:3857":
        bounds = (*mercator(west, south), *mercator(east, north))
    elif is_newest and connection.system in _LATITUDE_FIRST:
        bounds = (south, west, north, east)
    parameters = {
        "VERSION": connection.version,
        "REQUEST": "GetMap",
        "LAYERS": ",".join(connection.layers),
        "STYLES": "",
        "CRS" if is_newest else "SRS": connection.system,
        "BBOX": ",".join(f"{value:.7f}" for value in bounds),
        "WIDTH": str(width),
        "HEIGHT": str(height),
        "FORMAT": "image/png",
        "TRANSPARENT": "TRUE",
    }
    return _with(connection.url, parameters)


def negotiated(connection: Connection, capabilities: bytes) -> Connection:
    """Return the connection with the server's version and a shared system. Raises WmsFailed."""
    root = _document(capabilities)
    version = root.get("version", "")
    if _name(root) not in ("WMS_Capabilities", "WMT_MS_Capabilities") or version not in VERSIONS:
        raise WmsFailed("wms_not_wms")
    offered = {
        name: systems
        for capability in _children(root, "Capability")
        for name, systems in _layers(capability, frozenset())
    }
    for name in connection.layers:
        if name not in offered:
            names = ", ".join(list(offered)[:_NAMES_SHOWN])[:500]
            raise WmsFailed("wms_unknown_layer", "wms_layers", name=name, names=names)
    for system in SYSTEMS:
        if all(system in offered[name] for name in connection.layers):
            return connection.model_copy(update={"version": version, "system": system})
    raise WmsFailed("wms_system", names=", ".join(SYSTEMS))


def ensure_picture(body: bytes) -> None:
    """Raise WmsFailed unless the body is a PNG. Servers send their errors with status 200."""
    if not body.startswith(b"\x89PNG\r\n\x1a\n"):
        _document(body)
        raise WmsFailed("wms_not_wms")


def _document(body: bytes) -> Element:
    """Parse XML. Raises WmsFailed if it is something else, or a ServiceExceptionReport."""
    if b"<!ENTITY" in body.replace(b"\0", b""):
        raise WmsFailed("wms_not_wms")
    try:
        root = fromstring(body.lstrip())  # noqa: S314 - entity declarations are refused above
    except ParseError, ValueError, LookupError:
        raise WmsFailed("wms_not_wms") from None
    if _name(root) == "ServiceExceptionReport":
        reports = _children(root, "ServiceException")
        texts = (f"{each.get('code', '')} {each.text or ''}" for each in reports)
        raise WmsFailed("wms_exception", text=" ".join(" ".join(texts).split())[:300])
    return root


def _layers(parent: Element, inherited: frozenset[str]) -> Iterator[tuple[str, frozenset[str]]]:
    """Yield each named layer with its coordinate systems, which include those of its parents."""
    pending = [(layer, inherited) for layer in _children(parent, "Layer")]
    for layer, above in pending:
        listed = " ".join(each.text or "" for each in _children(layer, "CRS", "SRS"))
        systems = above | set(listed.upper().split())
        pending += ((child, systems) for child in _children(layer, "Layer"))
        for name in _children(layer, "Name"):
            yield (name.text or "").strip(), systems


def _children(parent: Element, *names: str) -> Sequence[Element]:
    return [child for child in parent if _name(child) in names]


def _name(element: Element) -> str:
    """Return the tag without its namespace, which only version 1.3.0 has."""
    return element.tag.rpartition("}")[2]


def _with(url: str, parameters: dict[str, str]) -> str:
    """Add WMS parameters to an address, retaining the vendor's own, such as `map` or a token."""
    parts = urlsplit(url)
    given = parse_qsl(parts.query, keep_blank_values=True)
    vendors = [(name, value) for name, value in given if name.upper() not in _OWN_PARAMETERS]
    pairs = [*vendors, ("SERVICE", "WMS"), *parameters.items()]
    return parts._replace(query=urlencode(pairs, safe=",:/", quote_via=quote)).geturl()


def mercator(lon: float, lat: float) -> tuple[float, float]:
    """Convert degrees to EPSG:3857."""
    return _EARTH_RADIUS * radians(lon), _EARTH_RADIUS * asinh(tan(radians(lat)))
