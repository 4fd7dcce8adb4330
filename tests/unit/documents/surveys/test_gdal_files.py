"""GeoPackage and zipped Shapefile are read inside the sandbox."""

from __future__ import annotations

import io
import json
import sqlite3
import struct
import tempfile
import zipfile
from contextlib import closing

import numpy as np
import pytest
from pyogrio import raw

from services.documents.inspection.isolation import read_isolated

EAST, NORTH = 297_000, 6_700_000


def positions(*offsets):
    packed = (struct.pack("<3d", EAST + x, NORTH + y, float("nan")) for x, y in offsets)
    return struct.pack("<I", len(offsets)) + b"".join(packed)


def ring(half):
    return positions((-half, -half), (half, -half), (half, half), (-half, half), (-half, -half))


PIPE = struct.pack("<BI", 1, 1002) + positions((0, 0), (100, 0))
MANHOLE = struct.pack("<BI2d", 1, 1, EAST, NORTH)
ZONE = struct.pack("<BII", 1, 1003, 2) + ring(50) + ring(10)


def write(file, geometry, attributes=None, **options):
    attributes = attributes or {"id": 1}
    columns = [np.array([x], object if isinstance(x, str) else None) for x in attributes.values()]
    options = {"crs": "EPSG:25832", "geometry_type": "Unknown", **options}
    raw.write(str(file), np.array([geometry], object), columns, list(attributes), **options)


def zipped(folder, without=""):
    with zipfile.ZipFile(packed := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for file in sorted(folder.iterdir()):
            if file.suffix != without:
                archive.write(file, f"Eksport/{file.name.upper()}")
                archive.writestr(f"__MACOSX/Eksport/._{file.name}", "Finder")
    return packed.getvalue()


def read(content, kind="pipes"):
    with tempfile.TemporaryFile(buffering=0) as file:
        file.write(content)
        outcome, *batches = map(
            json.loads, read_isolated({"layer": kind}, file).strip().splitlines()
        )
    return outcome, [each for batch in batches for each in batch]


def test_every_table_of_a_geopackage_is_read(tmp_path):
    file = tmp_path / "va.gpkg"
    write(file, PIPE, {"DN": 160, "Rørmateriale": "Stål"}, layer="Spillvann", crs="EPSG:5972")
    write(file, MANHOLE, layer="Kummer", crs="EPSG:3006")
    write(file, ZONE, {"navn": "Čáhcejávri"}, layer="Soner")
    with closing(sqlite3.connect(file)) as database:
        database.execute("PRAGMA journal_mode=WAL")
    outcome, [pipe] = read(file.read_bytes())
    assert outcome == {"objects": 1, "skipped": 2}
    assert (pipe["network"], pipe["dimension"], pipe["material"]) == ("sewage", "160", "Stål")
    assert pipe["paths"][0][0] == pytest.approx([5.316, 60.385], abs=0.002)
    [zone] = read(zipped(tmp_path), "areas")[1]
    assert (zone["name"], len(zone["paths"])) == ("Čáhcejávri", 2)
    assert read(file.read_bytes()[:20_000])[0]["fault"] == "unreadable"


@pytest.mark.parametrize(("encoding", "without"), [("UTF-8", ".cpg"), ("CP1252", "")])
def test_every_shapefile_in_a_zip_is_read(tmp_path, encoding, without):
    line = struct.pack("<BII4d", 1, 2, 2, EAST, NORTH, EAST + 9, NORTH)
    write(tmp_path / "a.shp", line, {"FCODE": "OVP", "MATR": "Grå"}, encoding=encoding)
    write(tmp_path / "vann.shp", line, {"UTVENDIGDI": 110}, encoding=encoding)
    pipes = read(zipped(tmp_path, without))[1]
    described = [(each["network"], each["dimension"], each["material"]) for each in pipes]
    assert described == [("stormwater", "", "Grå"), ("water", "110", "")]


@pytest.mark.parametrize(
    ("without", "fault"),
    [(".prj", "no_system"), (".dbf", "part_missing"), (".shp", "part_missing")],
)
def test_a_missing_part_of_a_shapefile_is_named(tmp_path, without, fault):
    write(tmp_path / "a.shp", struct.pack("<BII4d", 1, 2, 2, EAST, NORTH, EAST + 9, NORTH))
    assert read(zipped(tmp_path, without))[0]["fault"] == fault
