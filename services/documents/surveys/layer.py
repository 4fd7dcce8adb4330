"""The pipes or areas in a file, for a map layer."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from functools import cache
from itertools import chain
from typing import NamedTuple

from services.documents.contract.operations.map_layers import MAX_LAYER_OBJECTS, LayerFault
from services.documents.surveys import gdal_files, geopackage, shapefile, zip_files
from services.documents.surveys.checks import printable
from services.documents.surveys.layer_reading import (
    LONGEST_TEXT,
    Feature,
    LayerContent,
    Table,
    Unusable,
)
from services.documents.surveys.reading import Reading
from services.documents.surveys.rings import Ring, closed_rings, polygons_of
from services.documents.surveys.survey import READERS, recognises
from services.documents.surveys.systems import WGS84, from_free_text, in_norway, to_degrees
from services.documents.surveys.text import decode

BATCH_OBJECTS, BATCH_VERTICES = 2000, 20_000
MAX_VERTICES = 100_000
"""The number of vertices in one object."""
_FAULTS: dict[str, LayerFault | None] = {
    "cut_off": "cut_off",
    "bad_number": "bad_number",
    "systems_mixed": "systems_mixed",
    "no_unit": "no_unit",
    "too_complex": "too_large",
    "wrong_charset": None,
    "no_coordinates": None,
}
"""What a parser's fault means for a layer: None is harmless, and any other code is `damaged`."""
_OTHER_FORMATS = {
    "SHP": re.compile(rb"\A\0\0\x27\x0a"),
    "KML": re.compile(rb"<kml\b"),
    "GML": re.compile(rb"opengis\.net/gml"),
    "DXF": re.compile(rb"\bSECTION\r?\n"),
    "DWG": re.compile(rb"\AAC10"),
    "GMI": re.compile(rb"\[GMIFILE_"),
    "FlatGeobuf": re.compile(rb"\Afgb"),
}
_HEAD = 64 * 1024


class _Object(NamedTuple):
    line: int
    paths: list[Ring]
    facts: dict[str, str]
    table: Table | None


def load_reader(head: bytes) -> None:
    """Load the library that a file with this signature needs. Call it before the sandbox closes."""
    if head.startswith((geopackage.SIGNATURE, zip_files.SIGNATURE)):
        gdal_files.load()


def layer_lines(content: bytes, kind: str) -> Iterator[str]:
    """Yield lines of JSON: the counts or the fault, the batches of objects, and an empty line."""
    try:
        reading = _parse(content)
        del content
        objects, skipped = _select(reading, kind)
        batches = list(_in_batches(objects, reading))
    except Unusable as unusable:
        yield json.dumps({"fault": unusable.fault, "facts": unusable.facts})
    else:
        yield json.dumps({"objects": len(objects), "skipped": skipped})
        yield from batches
    yield ""


def _parse(content: bytes) -> LayerContent:
    reading = LayerContent()
    is_zip = content.startswith(zip_files.SIGNATURE)
    for name, parts in zip_files.data_sets(content) if is_zip else [("", {"": content})]:
        first, *_ = parts.values()
        if ".shp" in parts:
            shapefile.read(name, parts, reading)
        elif first.startswith(geopackage.SIGNATURE):
            geopackage.read(first, reading)
        else:
            _parse_text(first, reading)
    for found in reading.faults:
        if fault := _FAULTS.get(found.code, "damaged"):
            raise Unusable(fault, line=found.line or 1, objects=found.facts["objects"])
    return reading


def _parse_text(content: bytes, reading: LayerContent) -> None:
    head = content[:_HEAD]
    name = next((each for each in ("sosi", "geojson") if recognises(head, each)), None)
    if name is None:
        other = next((each for each, sign in _OTHER_FORMATS.items() if sign.search(head)), "")
        raise Unusable("other_format", name=other) if other else Unusable("format")
    READERS[name].read(decode(content, reading), reading)
    if name == "geojson" and reading.coordinate_system is None and not reading.unknown_system:
        starts = (path[0] for x in reading.features for path in chain(x.paths, *x.polygons))
        if all(abs(east) <= 180 and abs(north) <= 90 for east, north in starts):
            reading.coordinate_system = WGS84


def _system_of(reading: Reading) -> int:
    if reading.unknown_system:
        raise Unusable("unknown_system", name=printable(reading.unknown_system, LONGEST_TEXT))
    if reading.coordinate_system is None:
        raise Unusable("no_system")
    return reading.coordinate_system


@cache
def _system_of_table(table: Table) -> int:
    if not table.system.strip():
        raise Unusable("no_system")
    if system := from_free_text(table.system):
        return system
    named = table.system.split('"')[:2][-1]  # a definition begins with its name
    raise Unusable("unknown_system", name=printable(f"{named} ({table.name})", LONGEST_TEXT))


def _select(reading: LayerContent, kind: str) -> tuple[list[_Object], int]:
    """Return one object for each line or polygon of the wanted kind, and the number left out."""
    if line := reading.dangling.get("TRASE" if kind == "pipes" else "FLATE"):
        raise Unusable(
            "damaged" if kind == "pipes" else "open_area", line=line, objects=len(reading.features)
        )
    chosen, skipped = list[_Object](), 0
    polygons = (x for each in reading.features if kind == "areas" for x in each.polygons)
    outlines = {hash(frozenset(ring)) for polygon in polygons for ring in polygon}
    left_to_others = reading.boundaries - (reading.bounding_pipes if kind == "pipes" else set())
    for each in reading.features:
        if each.line not in left_to_others:
            parts = [[path] for path in each.paths] if kind == "pipes" else _areas(each, outlines)
            chosen += (_Object(each.line, paths, each.facts, each.table) for paths in parts)
            skipped += not parts
    if not chosen:
        raise Unusable("no_pipes" if kind == "pipes" else "no_areas")
    if len(chosen) > MAX_LAYER_OBJECTS:
        raise Unusable("too_large")
    return chosen, skipped


def _areas(feature: Feature, outlines: set[int]) -> list[list[Ring]]:
    """Return each polygon with its own holes, and each closed line that is no polygon's ring."""
    closed = closed_rings(feature.paths) or []
    groups = [[ring] for ring in closed if hash(frozenset(ring)) not in outlines]
    for polygon in feature.polygons:
        if (rings := closed_rings(polygon)) is None:
            raise Unusable("open_area", line=feature.line)
        groups.append(rings)
    return [area for rings in groups for area in polygons_of(rings)]


def _in_batches(objects: list[_Object], reading: LayerContent) -> Iterator[str]:
    batch, vertices = list[_Object](), 0
    for each in objects:
        own = sum(map(len, each.paths))
        if own > MAX_VERTICES:
            raise Unusable("too_large")
        is_full = len(batch) == BATCH_OBJECTS or vertices + own > BATCH_VERTICES
        if batch and (is_full or each.table is not batch[0].table):
            yield _in_degrees(batch, reading)
            batch, vertices = [], 0
        batch.append(each)
        vertices += own
    yield _in_degrees(batch, reading)


def _in_degrees(batch: list[_Object], reading: LayerContent) -> str:
    system = _system_of_table(batch[0].table) if batch[0].table else _system_of(reading)
    lines, east, north = zip(
        *((each.line, *at) for each in batch for path in each.paths for at in path), strict=True
    )
    inside = in_norway(system, (east, north))
    if not all(inside):
        at = inside.index(False)
        position = f"{east[at]:.9g}, {north[at]:.9g}"
        raise Unusable("outside_norway", line=lines[at], position=position, name=f"EPSG:{system}")
    degrees = zip(*to_degrees(system, (east, north)), strict=True)
    rounded = ((round(lon, 7), round(lat, 7)) for lon, lat in degrees)
    return json.dumps(
        [
            {"paths": [[next(rounded) for _ in path] for path in each.paths], **each.facts}
            for each in batch
        ],
        separators=(",", ":"),
    )
