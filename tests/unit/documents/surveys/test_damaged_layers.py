"""The refusal of a Shapefile, GeoPackage or ZIP file names what is wrong with it."""

from __future__ import annotations

import io
import sqlite3
import struct
import warnings
import zipfile
from contextlib import closing

import pytest
from pyogrio import raw

from tests.support.map_layers import collection
from tests.unit.documents.surveys.test_gdal_files import zipped
from tests.unit.documents.surveys.test_layer import LINE, read
from tests.unit.documents.surveys.test_whole_layers import write_pipes


@pytest.mark.parametrize(
    ("part", "lost", "zeros"),
    [
        pytest.param("a.shx", 8, 0, id="cut index"),
        pytest.param("a.shx", 8, 8, id="zeroed index entry"),
        pytest.param("a.shp", 88, 88, id="zeroed record"),
        pytest.param("a.shp", 76, 76, id="zeroed after the shape type"),
        pytest.param("a.dbf", 12, 12, id="zeroed text"),
    ],
)
def test_the_part_whose_end_is_lost_is_named(tmp_path, part, lost, zeros):
    write_pipes(tmp_path / "a.shp")
    (tmp_path / part).write_bytes((tmp_path / part).read_bytes()[:-lost] + bytes(zeros))

    assert read(zipped(tmp_path), "pipes")[0] == {"fault": "part_damaged", "facts": {"name": part}}


def test_a_geopackage_that_fails_the_integrity_check_is_refused(tmp_path):
    write_pipes(file := tmp_path / "a.gpkg")
    content = bytearray(file.read_bytes())
    struct.pack_into(">I", content, 36, 99)  # the number of free pages

    assert read(bytes(content), "pipes")[0]["fault"] == "unreadable"


def test_a_geopackage_with_a_table_under_another_name_than_the_listed_one_is_refused(tmp_path):
    for layer in ("vann", "avlop"):
        write_pipes(file := tmp_path / "a.gpkg", layer=layer, append=layer == "avlop")
    with closing(sqlite3.connect(file)) as database:
        database.executescript("PRAGMA legacy_alter_table = ON; ALTER TABLE vann RENAME TO nytt")

    assert read(file.read_bytes(), "pipes")[0].get("fault") == "unreadable"


def test_an_undefined_system_in_a_geopackage_is_reported_as_missing(tmp_path):
    with pytest.warns(UserWarning, match="'crs' was not provided"):
        write_pipes(file := tmp_path / "a.gpkg", crs=None)

    assert read(file.read_bytes(), "pipes")[0]["fault"] == "no_system"


@pytest.mark.parametrize(
    ("names", "fault"),
    [
        (["lesmeg.txt"], "zip_content"),
        (["a.geojson", "b.geojson"], "zip_content"),
        (["kart/", "kart/a.geojson"], None),
    ],
)
def test_a_zip_holds_one_data_set_in_any_folder(names, fault):
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        for name in names:
            archive.writestr(name, collection(LINE))

    assert read(packed.getvalue(), "pipes")[0].get("fault") == fault


def test_an_unknown_warning_from_gdal_refuses_the_file(tmp_path, monkeypatch):
    def read_with_warning(*args, real=raw.read, **options):
        warnings.warn("Vertices were dropped", RuntimeWarning, stacklevel=1)
        return real(*args, **options)

    write_pipes(tmp_path / "a.shp")
    monkeypatch.setattr(raw, "read", read_with_warning)

    assert read(zipped(tmp_path), "pipes")[0]["fault"] == "part_damaged"
