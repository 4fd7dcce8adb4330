"""A Shapefile's parts, checked against each other. GDAL reads what it can of a damaged one.

Sources: ESRI Shapefile Technical Description (1998), and the dBASE III file header.
"""

from __future__ import annotations

import io
import struct
import zipfile
from collections.abc import Mapping

from services.documents.surveys import gdal_files
from services.documents.surveys.layer_reading import LayerContent, Table, Unusable

_HEADER, _RECORD_HEADER = 100, 8
_NULL, _POINTS = 0, (1, 11, 21)
_COUNT_AT = 36
"""The position of a record's number of parts or points, after its type and bounding box."""
_SHORTEST_LINE = 80
_IN_USE, _DELETED = b" *"
_ZEROED = bytes(256)
"""More zeros than any field can hold."""


def read(name: str, parts: Mapping[str, bytes], reading: LayerContent) -> None:
    """Add the features of a Shapefile, whose parts are given by suffix. Raises Unusable."""
    shp, shx, dbf = (parts[suffix] for suffix in (".shp", ".shx", ".dbf"))
    for suffix in (".shx", ".shp"):
        if not _HEADER <= 2 * int.from_bytes(parts[suffix][24:28]) <= len(parts[suffix]):
            raise Unusable("part_damaged", name=name + suffix)
    index = shx[_HEADER : 2 * int.from_bytes(shx[24:28])]
    if any(2 * int.from_bytes(index[at : at + 4]) < _HEADER for at in range(0, len(index), 8)):
        raise Unusable("part_damaged", name=f"{name}.shx")
    try:
        shapes = [_has_geometry(shp, *each) for each in struct.iter_unpack(">2I", index)]
    except struct.error, ValueError:
        raise Unusable("part_damaged", name=f"{name}.shp") from None
    rows, start, size = struct.unpack("<4xIHH", dbf[:12].ljust(12, b"\0"))
    if rows != len(shapes) or not size or not _has_records(dbf, rows, start, size):
        raise Unusable("part_damaged", name=f"{name}.dbf")
    in_use = [x for x, flag in zip(shapes, dbf[start::size], strict=False) if flag != _DELETED]
    system, encoding = (parts.get(x, b"").decode("latin-1") for x in (".prj", ".cpg"))
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        for suffix in (".shp", ".shx", ".dbf"):
            archive.writestr(f"layer{suffix}", parts[suffix])
    table = Table(name, len(in_use), sum(in_use), system, encoding)
    gdal_files.read(packed.getvalue(), table, reading)


def _has_records(dbf: bytes, rows: int, start: int, size: int) -> bool:
    """Return whether every record is there, and no part is zeroed, as by an interrupted copy."""
    end = start + rows * size
    if len(dbf) < end or not set(dbf[start:end:size]) <= {_IN_USE, _DELETED}:
        return False
    if dbf.find(_ZEROED, start, end) < 0 and dbf[end - 1 : end + 1] != bytes(2):
        return True
    # Some programs pad their fields with zeros.
    return 2 * sum(dbf.find(0, at, at + size) >= 0 for at in range(start, end, size)) > rows


def _has_geometry(shp: bytes, offset: int, length: int) -> bool:
    """Return whether an indexed record has any points. Raises ValueError if it is not there."""
    start = 2 * offset + _RECORD_HEADER
    [own_length] = struct.unpack_from(">I", shp, start - 4)
    # Some programs include the record's header in the length in the index.
    if length not in (own_length, own_length + 4) or start + 2 * own_length > len(shp):
        raise ValueError
    [kind] = struct.unpack_from("<I", shp, start)
    if kind in _POINTS or (kind != _NULL and any(struct.unpack_from("<I", shp, start + _COUNT_AT))):
        return True
    if 2 * own_length >= _SHORTEST_LINE:  # so it has been zeroed
        raise ValueError
    return False
