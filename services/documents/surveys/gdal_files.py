"""GeoPackage and zipped Shapefile, read by GDAL in memory."""

from __future__ import annotations

import io
import os
import re
import struct
import warnings
from collections.abc import Sequence
from typing import Any

from services.documents.surveys import stored_names
from services.documents.surveys.layer_reading import (
    Feature,
    LayerContent,
    Table,
    Unusable,
    facts_of,
    known_attribute,
)
from services.documents.surveys.rings import Ring

_POINT, _LINE, _POLYGON = 1, 2, 3
"""Geometry types in well-known binary. The higher ones are collections."""
_HARMLESS = re.compile(
    "non conformant file extension"  # a file in memory has none
    "|Measured \\(M\\) geometry types"
    "|is not consistent with type in gpkg_geometry_columns"
    "|invalid winding order|Non closed ring|organizePolygons"
    "|only be partially supported|bad application_id|unrecognized user_version"
    "|Non-conformant content for record|Invalid content for record"  # dates, which are not read
    "|Field format '|Skipping field|parsed incompletely"
    "|of gpkg_spatial_ref_sys"  # the portal reads the definition itself
)
"""GDAL's warnings that mean no loss of an object or a vertex. Any other refuses the file."""


def load() -> None:
    """Load GDAL and open PROJ's database, before the sandbox forbids opening files."""
    os.environ["OPENBLAS_NUM_THREADS"] = "1"  # each of NumPy's threads reserves address space
    stored_names.load_codecs()
    from pyogrio import raw

    raw.read(b'{"type": "Point", "coordinates": [0, 0]}')


def read(content: bytes, table: Table, reading: LayerContent) -> None:
    """Add the features of a table, if GDAL reads all that the file holds. Raises Unusable."""
    try:
        with warnings.catch_warnings(record=True, action="always") as caught:
            names, geometries, columns = _read_columns(content, table)
        whole = (len(geometries), sum(map(bool, geometries))) == (table.objects, table.geometries)
        if not (whole and all(_HARMLESS.search(str(each.message)) for each in caught or ())):
            raise Unusable("part_damaged", name=table.name)
        for geometry, *values in zip(geometries, *columns, strict=True):
            facts = facts_of(dict(zip(names, values, strict=True)), table.name)
            feature = Feature(len(reading.features) + 1, [], [], facts, table)
            reading.features.append(feature)
            if geometry:
                _add_geometry(io.BytesIO(geometry), feature)
    except RuntimeError, ValueError, LookupError, struct.error:
        raise Unusable("unreadable") from None


def _read_columns(content: bytes, table: Table) -> tuple[list[str], Sequence[bytes], list[Any]]:
    """Return the names of the known attributes, the geometries, and the attributes' values."""
    from pyogrio import raw, read_info

    # Many Shapefiles misstate their encoding. Latin-1 retains the bytes, to be decoded here.
    is_shapefile = table.encoding is not None
    source = {"encoding": "ISO-8859-1"} if is_shapefile else {"layer": table.name}

    def decoded(values: list[Any]) -> list[Any]:
        return stored_names.decode_all(values, table.encoding or "") if is_shapefile else values

    fields = list(read_info(content, **source)["fields"])
    wanted = [x for x, name in zip(fields, decoded(fields), strict=True) if known_attribute(name)]
    about, _, geometries, columns = raw.read(content, columns=wanted, force_2d=True, **source)
    return decoded(list(about["fields"])), geometries, [decoded(x.tolist()) for x in columns]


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
