"""GeoPackage and zipped Shapefile, read by GDAL in memory."""

from __future__ import annotations

import codecs
import io
import os
import struct
import warnings
import zipfile
import zlib
from collections.abc import Callable, Iterator
from pathlib import PurePosixPath
from typing import Any

from services.documents.surveys.layer_reading import (
    Feature,
    LayerContent,
    Unusable,
    facts_of,
    known_attribute,
)
from services.documents.surveys.reading import Reading
from services.documents.surveys.rings import Ring
from services.documents.surveys.systems import from_free_text
from services.documents.surveys.text import decode

SQLITE, ZIP = b"SQLite format 3\0", b"PK\x03\x04"
MAX_UNPACKED_BYTES = 300 * 1024 * 1024
_SHAPEFILE = (".shp", ".shx", ".dbf", ".prj", ".cpg")
"""The parts of a Shapefile. The first three are mandatory."""
_WHOLE_FILES = (".gpkg", ".geojson", ".sos", ".sosi")
_CODECS = ("cp437", "cp850", "cp865", "cp1252", "latin-1", "iso8859-10", "iso8859-15")
_POINT, _LINE, _POLYGON = 1, 2, 3
"""Geometry types in well-known binary. The higher ones are collections."""


def load() -> None:
    """Load GDAL and open PROJ's database, before the sandbox forbids opening files."""
    os.environ["OPENBLAS_NUM_THREADS"] = "1"  # each of NumPy's threads reserves address space
    for name in _CODECS:
        codecs.lookup(name)
    from pyogrio import raw

    raw.read(b'{"type": "Point", "coordinates": [0, 0]}')


def unzipped(content: bytes) -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of each data set in a ZIP file. Raises Unusable.

    A Shapefile is yielded as a ZIP of its own, because GDAL does not look in folders.
    """
    try:
        archive = zipfile.ZipFile(io.BytesIO(content))
        members = {
            PurePosixPath(each.filename.replace("\\", "/").lower()): each
            for each in archive.infolist()
            if "/._" not in f"/{each.filename}"  # macOS adds one for each file
        }
        if sum(each.file_size for each in members.values()) > MAX_UNPACKED_BYTES:
            raise Unusable("too_large")
        shapefiles = [path for path in members if path.suffix == ".shp"]
        whole = [path for path in members if path.suffix in _WHOLE_FILES]
        if bool(shapefiles) + len(whole) != 1:
            raise Unusable("zip_content")
        for path in whole:
            yield "", archive.read(members[path])
        for path in shapefiles:
            with zipfile.ZipFile(packed := io.BytesIO(), "w") as own:
                for part in map(path.with_suffix, _SHAPEFILE):
                    if part in members:
                        own.writestr(f"layer{part.suffix}", archive.read(members[part]))
                    elif part.suffix in _SHAPEFILE[:3]:
                        raise Unusable("part_missing", name=part.name)
            yield path.stem, packed.getvalue()
    except (zipfile.BadZipFile, zlib.error, RuntimeError, ValueError, EOFError, OSError):
        raise Unusable("unreadable") from None


def read(content: bytes, name: str, reading: LayerContent) -> None:
    """Add the features of every table; `name` replaces a table's own. Raises Unusable."""
    from pyogrio import list_layers

    if content.startswith(SQLITE):  # QGIS leaves WAL mode on, which needs files beside this one
        content = content[:18] + b"\1\1" + content[20:]
    try:
        with warnings.catch_warnings(action="ignore"):
            for table, shape in list_layers(content):
                if shape is not None:
                    _read_table(content, table, name or table, reading)
    except (RuntimeError, ValueError, LookupError, struct.error):
        raise Unusable("unreadable") from None


def _read_table(content: bytes, table: str, name: str, reading: LayerContent) -> None:
    from pyogrio import raw, read_info

    # Many Shapefiles misstate their encoding. Latin-1 retains the bytes, for `_decoded`.
    is_shapefile = content.startswith(ZIP)
    source = {"layer": table, "encoding": "ISO-8859-1" if is_shapefile else None}
    text: Callable[[Any], Any] = _decoded if is_shapefile else lambda value: value
    wanted = [
        each for each in read_info(content, **source)["fields"] if known_attribute(text(each))
    ]
    about, _, geometries, columns = raw.read(content, columns=wanted, force_2d=True, **source)
    names, has_lines = list(map(text, about["fields"])), False
    for geometry, *values in zip(geometries, *(each.tolist() for each in columns), strict=True):
        facts = facts_of(dict(zip(names, map(text, values), strict=True)), name)
        reading.features.append(feature := Feature(len(reading.features) + 1, [], [], facts))
        if geometry:
            _add_geometry(io.BytesIO(geometry), feature)
        has_lines = has_lines or bool(feature.paths or feature.polygons)
    if has_lines:
        system = (about["crs"] or "").split('"')[:2][-1]  # a code, or a WKT's name
        if not system or system.startswith("Undefined"):
            raise Unusable("no_system")
        reading.name_system(system, from_free_text(system), 1)


def _decoded(value: Any) -> Any:
    if not isinstance(value, str) or value.isascii():
        return value
    return decode(value.encode("latin-1") + b" ", Reading()).rstrip()


def _add_geometry(wkb: io.BytesIO, feature: Feature) -> None:
    """Add the lines and polygons in two-dimensional well-known binary without curves."""
    order = "<" if wkb.read(1) == b"\1" else ">"

    def integer() -> int:
        return int(struct.unpack(f"{order}I", wkb.read(4))[0])

    def path() -> Ring:
        return list(struct.iter_unpack(f"{order}2d", wkb.read(16 * integer())))

    kind = integer()
    if kind == _POINT:
        wkb.read(16)
    elif kind == _LINE:
        feature.paths.extend(each for each in [path()] if len(each) > 1)
    elif kind == _POLYGON:
        rings = filter(None, (path() for _ in range(integer())))
        feature.polygons.append([x if x[0] == x[-1] else [*x, x[0]] for x in rings])
    else:
        for _ in range(integer()):
            _add_geometry(wkb, feature)
