"""The data sets in a ZIP file."""

from __future__ import annotations

import io
import unicodedata
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import PurePosixPath

from services.documents.surveys import stored_names
from services.documents.surveys.checks import printable
from services.documents.surveys.layer_reading import LONGEST_TEXT, Unusable

SIGNATURE = b"PK\x03\x04"
MAX_UNPACKED_BYTES = 300 * 1024 * 1024
_SHAPEFILE = (".shp", ".shx", ".dbf", ".prj", ".cpg")
"""The parts of a Shapefile. The first three are mandatory."""
_WHOLE_FILES = (".gpkg", ".geojson", ".sos", ".sosi")
_OTHER_MAP_DATA = (
    *(".zip", ".7z", ".rar", ".gz", ".tar", ".tab", ".mif", ".gml", ".kml", ".kmz", ".dxf", ".dwg"),
    *(".dgn", ".gdbtable", ".mdb", ".sqlite", ".fgb", ".ndjson", ".geojsonl", ".kof", ".gmi"),
)
"""Archives and map formats that are not read, so that the layer would lack their objects.

Any other file is ignored, such as an index, a style, metadata or a code list.
"""
_UNSAVED = (".gpkg-wal", ".gpkg-journal")
"""SQLite's files with changes that the GeoPackage beside them does not have yet."""
_UTF8_NAME = 0x800


def data_sets(content: bytes) -> Iterator[tuple[str, dict[str, bytes]]]:
    """Yield the name of each data set, and its files by suffix. Raises Unusable."""
    try:
        archive = zipfile.ZipFile(io.BytesIO(content))
        members = {
            _path_of(each): each
            for each in archive.infolist()
            if "/._" not in f"/{each.filename}"  # macOS adds one for each file
            and not each.filename.endswith(("/", "\\"))
        }
        # A lost .shp leaves its .shx behind, while a .dbf alone is a table without geometry.
        shapefiles = sorted({x.with_suffix(".shp") for x in members if x.suffix in _SHAPEFILE[:2]})
        whole = [path for path in members if path.suffix in _WHOLE_FILES]
        if bool(shapefiles) + len(whole) != 1:
            raise Unusable("zip_content")
        if other := next((path for path in members if path.suffix in _OTHER_MAP_DATA), None):
            raise Unusable("zip_other", name=printable(other.name, LONGEST_TEXT))
        if any(each.file_size for path, each in members.items() if path.suffix in _UNSAVED):
            raise Unusable("still_open")
        sets = [[path] for path in whole] + [[*map(x.with_suffix, _SHAPEFILE)] for x in shapefiles]
        used = [members[path] for paths in sets for path in paths if path in members]
        if sum(each.file_size for each in used) > MAX_UNPACKED_BYTES:
            raise Unusable("zip_too_large", most=MAX_UNPACKED_BYTES // 2**20)
        for paths in sets:
            if missing := [path for path in paths[:3] if path not in members]:
                raise Unusable("part_missing", name=missing[0].name)
            yield paths[0].stem, {x.suffix: archive.read(members[x]) for x in paths if x in members}
    except zipfile.BadZipFile, zlib.error, RuntimeError, ValueError, EOFError, OSError:
        raise Unusable("unreadable") from None


def _path_of(member: zipfile.ZipInfo) -> PurePosixPath:
    name = member.filename
    if not member.flag_bits & _UTF8_NAME:  # `zipfile` has then assumed code page 437
        [name] = stored_names.decode([name.encode("cp437")])
    return PurePosixPath(unicodedata.normalize("NFC", name).replace("\\", "/").lower())
