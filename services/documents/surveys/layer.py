"""The pipes or areas in a GeoJSON or SOSI file, for a map layer."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from services.documents.contract.operations.map_layers import MAX_LAYER_OBJECTS, LayerFault
from services.documents.surveys.arcs import path_of
from services.documents.surveys.checks import printable
from services.documents.surveys.objects import CODE_FIELDS
from services.documents.surveys.reading import Line, Reading
from services.documents.surveys.rings import Ring, closed_rings, polygons_of
from services.documents.surveys.survey import READERS, recognises
from services.documents.surveys.systems import WGS84, in_norway, to_degrees
from services.documents.surveys.text import decode

BATCH_OBJECTS, BATCH_VERTICES = 2000, 20_000
MAX_VERTICES = 100_000
"""The number of vertices in one object."""
LONGEST_TEXT = 100
NAMES = ("NAVN", "NAME", "OMRÅDENAVN", "OMRADENAVN")
DIMENSIONS = ("DIMENSJON", "DIMENSION", "DIM", "DIAMETER", "NOMINELLDIAMETER", "INNVENDIGDIAMETER")
MATERIALS = ("MATERIAL", "MATERIALE", "MATR", "KONSTRUKSJONSMATERIALE")
NETWORKS = {
    "stormwater": ("OV", "OVERVANN", "STORM"),
    "sewage": ("SP", "SPILLVANN", "SEW"),
    "combined": ("AF", "AVLØP", "AVLOP", "COMBINED"),
    "water": ("VL", "VANN", "WATER"),
}
"""Each network's code in pipe registers, followed by the beginnings of its names."""
_FAULTS: dict[str, LayerFault | None] = {
    "cut_off": "cut_off",
    "systems_mixed": "systems_mixed",
    "no_unit": "no_unit",
    "too_complex": "too_large",
    "wrong_charset": None,
    "no_coordinates": None,
}
"""What a parser's fault means for a layer: None is harmless, and any other code is `damaged`."""
_WORD = re.compile(r"[^\W\d_]+")
_HEAD = 64 * 1024


class Unusable(Exception):
    """The file cannot be imported."""

    def __init__(self, fault: LayerFault, **facts: Any) -> None:
        super().__init__(fault)
        self.fault, self.facts = fault, facts


class _Object(NamedTuple):
    line: int
    paths: list[Ring]
    is_surface: bool
    facts: dict[str, str]


@dataclass
class _LayerReading(Reading):
    """A reading that retains only what a layer needs of each object, to save memory."""

    objects: list[_Object] = field(default_factory=list)
    without_lines: int = 0
    boundaries: set[int] = field(default_factory=set)
    """The line numbers of SOSI curves that bound a surface."""
    _facts: dict[tuple[str, ...], dict[str, str]] = field(default_factory=dict)

    def end_object(self, attributes: Mapping[str, Any], kind: str) -> None:
        """Take over the geometry that the parser has just added."""
        lines: list[Line] = self.surfaces[0].boundary if self.surfaces else self.lines
        if self.surfaces:
            self.boundaries.update(each.line for each in lines)
        paths = [[(at.east, at.north) for at in path_of(each)] for each in lines]
        if paths := [path for path in paths if len(path) > 1]:
            is_surface = kind in ("FLATE", "Polygon", "MultiPolygon")
            line = self.surfaces[0].line if self.surfaces else lines[0].line
            facts = _facts_of(attributes, lines[0].code)
            facts = self._facts.setdefault(tuple(facts.values()), facts)
            self.objects.append(_Object(line, paths, is_surface, facts))
        else:
            self.without_lines += 1
        self.lines, self.points, self.surfaces = [], [], []


def _facts_of(attributes: Mapping[str, Any], code: str) -> dict[str, str]:
    given = {
        name.upper(): str(value).removesuffix(".0") if isinstance(value, float) else value.strip()
        for name, value in attributes.items()
        if isinstance(value, str | float)
    }

    def first(names: tuple[str, ...]) -> str:
        return next(filter(None, map(given.get, names)), "")

    codes = " ".join([*(given[name] for name in CODE_FIELDS if name in given), code])
    texts = {
        "name": first(NAMES) or first(CODE_FIELDS) or code,
        "dimension": first(DIMENSIONS),
        "material": first(MATERIALS),
    }
    shown = {key: printable(text, LONGEST_TEXT)[:LONGEST_TEXT] for key, text in texts.items()}
    return {**shown, "network": _network_of(codes[: 2 * LONGEST_TEXT])}


def _network_of(codes: str) -> str:
    for word in _WORD.findall(codes.upper()):
        for network, (code, *beginnings) in NETWORKS.items():
            if word == code or word.startswith(tuple(beginnings)):
                return network
    return "other"


def layer_lines(content: bytes, kind: str) -> Iterator[str]:
    """Yield lines of JSON: the counts or the fault, the batches of objects, and an empty line."""
    try:
        reading = _parse(content)
        del content
        objects, skipped = _select(reading, kind)
        batches = list(_in_batches(objects, _system_of(reading)))
    except Unusable as unusable:
        yield json.dumps({"fault": unusable.fault, "facts": unusable.facts})
    else:
        yield json.dumps({"objects": len(objects), "skipped": skipped})
        yield from batches
    yield ""


def _parse(content: bytes) -> _LayerReading:
    name = next((each for each in ("sosi", "geojson") if recognises(content[:_HEAD], each)), None)
    if name is None:
        raise Unusable("format")
    reading = _LayerReading()
    READERS[name].read(decode(content, reading), reading)
    for found in reading.faults:
        if fault := _FAULTS.get(found.code, "damaged"):
            raise Unusable(fault, line=found.line or 1)
    if name == "geojson" and reading.coordinate_system is None and not reading.unknown_system:
        starts = (each.paths[0][0] for each in reading.objects)
        if all(abs(east) <= 180 and abs(north) <= 90 for east, north in starts):
            reading.coordinate_system = WGS84
    return reading


def _system_of(reading: Reading) -> int:
    if reading.unknown_system:
        raise Unusable("unknown_system", name=printable(reading.unknown_system, LONGEST_TEXT))
    if reading.coordinate_system is None:
        raise Unusable("no_system")
    return reading.coordinate_system


def _select(reading: _LayerReading, kind: str) -> tuple[list[_Object], int]:
    """Return one object for each line or polygon of the wanted kind, and the number left out."""
    if line := reading.dangling.get("TRASE" if kind == "pipes" else "FLATE"):
        raise Unusable("damaged" if kind == "pipes" else "open_area", line=line)
    chosen, skipped = list[_Object](), reading.without_lines
    for each in reading.objects:
        if each.line in reading.boundaries:
            continue
        if kind == "pipes":
            parts = [] if each.is_surface else [[path] for path in each.paths]
        elif (rings := closed_rings(each.paths)) is None and each.is_surface:
            raise Unusable("open_area", line=each.line)
        else:
            parts = polygons_of(rings or [])
        chosen += (each._replace(paths=paths) for paths in parts)
        skipped += not parts
    if not chosen:
        raise Unusable("no_pipes" if kind == "pipes" else "no_areas")
    if len(chosen) > MAX_LAYER_OBJECTS:
        raise Unusable("too_large")
    return chosen, skipped


def _in_batches(objects: list[_Object], system: int) -> Iterator[str]:
    batch, vertices = list[_Object](), 0
    for each in objects:
        own = sum(map(len, each.paths))
        if own > MAX_VERTICES:
            raise Unusable("too_large")
        if batch and (len(batch) == BATCH_OBJECTS or vertices + own > BATCH_VERTICES):
            yield _in_degrees(batch, system)
            batch, vertices = [], 0
        batch.append(each)
        vertices += own
    yield _in_degrees(batch, system)


def _in_degrees(batch: list[_Object], system: int) -> str:
    lines, east, north = zip(
        *((each.line, *at) for each in batch for path in each.paths for at in path), strict=True
    )
    inside = in_norway(system, (east, north))
    if not all(inside):
        raise Unusable("outside_norway", line=lines[inside.index(False)], name=f"EPSG:{system}")
    degrees = zip(*to_degrees(system, (east, north)), strict=True)
    rounded = ((round(lon, 7), round(lat, 7)) for lon, lat in degrees)
    return json.dumps(
        [
            {"paths": [[next(rounded) for _ in path] for path in each.paths], **each.facts}
            for each in batch
        ],
        separators=(",", ":"),
    )
