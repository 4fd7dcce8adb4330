"""A layer is imported whole and in the right place, or refused with the cause."""

from __future__ import annotations

import io
import json
import sqlite3
import struct
import zipfile
from contextlib import closing
from pathlib import Path

import numpy as np
import pytest
from pyogrio import raw
from pyproj import CRS, Transformer

from tests.support import seeded
from tests.unit.documents.surveys.test_gdal_files import EAST, NORTH, PIPE, read, write, zipped

pytestmark = pytest.mark.slow

SAMPLES = Path(__file__).parents[3] / "support" / "samples"
PIPES = 40


def sample(name):
    return read((SAMPLES / f"layer-{name}").read_bytes())


def write_pipes(file, start=(EAST, NORTH), **options):
    east, north = start
    lines = [
        struct.pack("<BII4d", 1, 2, 2, east, north, east, north + (n + 1) / 100)
        for n in range(PIPES)
    ]
    names = np.array([f"Ledning {n} " * 9 for n in range(PIPES)], object)
    options = {"crs": "EPSG:25832", "geometry_type": "LineString", **options}
    raw.write(str(file), np.array(lines, object), [names], ["NAVN"], **options)


@pytest.mark.parametrize(
    ("name", "outcome"),
    [
        ("short-dbf.zip", {"fault": "part_damaged", "facts": {"name": "vann.dbf"}}),
        ("cut-shp.zip", {"fault": "part_damaged", "facts": {"name": "vann.shp"}}),
        ("with-wal.zip", {"fault": "still_open", "facts": {}}),
        ("stale-count.gpkg", {"objects": 5, "skipped": 0}),
        ("outline-in-degrees.gpkg", {"objects": 1, "skipped": 1}),
    ],
)
def test_a_sample_is_read_whole_or_refused(name, outcome):
    assert sample(name)[0] == outcome


@pytest.mark.parametrize("name", ["with-qlr.zip", "dropped-table.gpkg", "ed50-keyword-prj.zip"])
def test_a_sample_with_leftovers_or_an_old_prj_has_its_pipes(name):
    first, _ = sample(name)[1]
    assert first["paths"][0][0] == pytest.approx([10.4, 63.4], abs=1e-4)


@pytest.mark.parametrize(
    ("name", "start"),
    [
        ("ed50-named-utm.zip", [10.39844, 63.39968]),
        ("epsg-11022.gpkg", [10.4, 63.4]),
        ("euref89-prj.zip", [10.4, 63.4]),
        ("unnamed-prj.zip", [10.4, 63.4]),
    ],
)
def test_a_sample_is_placed_by_its_definition(name, start):
    [pipe] = sample(name)[1]
    assert pipe["paths"][0][0] == pytest.approx(start, abs=1e-5)


@pytest.mark.parametrize(
    ("name", "labels", "network"),
    [
        ("windows-names.zip", {"vann og avløp"}, "other"),
        ("sami-cpg.zip", {"Čáhcesuolu", "Guovdageaidnu šaldi"}, "water"),
        ("cut-letter.zip", {"Sikringssone Blåbærsj"}, "water"),
    ],
)
def test_labels_keep_their_letters(name, labels, network):
    assert {(x, network) for x in labels} <= {(x["name"], x["network"]) for x in sample(name)[1]}


@pytest.mark.parametrize("epsg", [25833, 5972, 5110, 23032, 27393, 3857])
@pytest.mark.parametrize("dialect", ["WKT1_ESRI", "WKT1_GDAL", "WKT2_2019"])
def test_a_prj_with_a_misleading_name_is_placed_by_its_definition(tmp_path, epsg, dialect):
    write_pipes(
        tmp_path / "a.shp", Transformer.from_crs(4326, epsg, always_xy=True).transform(10.7, 60)
    )
    kind, _name, rest = CRS(epsg).to_wkt(dialect).split('"', 2)
    (tmp_path / "a.prj").write_text(f'\ufeff{kind}"UTM_Zone_35"{rest}\r\n')
    assert read(zipped(tmp_path))[1][0]["paths"][0][0] == pytest.approx([10.7, 60], abs=3e-4)


@pytest.mark.parametrize("epsg", [3021, 4230])
def test_another_datum_is_refused_whatever_it_is_called(tmp_path, epsg):
    write_pipes(tmp_path / "a.shp")
    kind, _name, rest = CRS(epsg).to_wkt("WKT1_ESRI").split('"', 2)
    (tmp_path / "a.prj").write_text(f'{kind}"EUREF89_UTM32"{rest}')
    refusal = {"fault": "unknown_system", "facts": {"name": "EUREF89_UTM32 (a)"}}
    assert read(zipped(tmp_path))[0] == refusal


@pytest.mark.parametrize("part", ["a.shp", "a.shx", "a.dbf", "a.prj", "a.cpg", "a.gpkg"])
def test_a_part_that_is_cut_anywhere_never_gives_a_partial_import(tmp_path, part):
    write_pipes(tmp_path / ("a.gpkg" if part == "a.gpkg" else "a.shp"))
    whole, content = read(zipped(tmp_path)), (tmp_path / part).read_bytes()
    assert whole[0] == {"objects": PIPES, "skipped": 0}
    for at in seeded.generator().choices(range(len(content)), k=20):
        (tmp_path / part).write_bytes(content[:at])
        result = read(zipped(tmp_path))
        assert "fault" in result[0] or result == whole, at


def test_a_record_that_is_overwritten_refuses_the_file_and_a_deleted_row_does_not(tmp_path):
    write_pipes(tmp_path / "a.shp")
    dbf, shp = (bytearray((tmp_path / name).read_bytes()) for name in ("a.dbf", "a.shp"))
    dbf[struct.unpack_from("<H", dbf, 8)[0]] = ord("*")
    (tmp_path / "a.dbf").write_bytes(dbf)
    assert read(zipped(tmp_path))[0] == {"objects": PIPES - 1, "skipped": 0}
    shp[1024:1536] = bytes(512)
    (tmp_path / "a.shp").write_bytes(shp)
    assert read(zipped(tmp_path))[0]["fault"] == "part_damaged"


def test_an_unreadable_geometry_is_not_taken_for_a_manhole(tmp_path):
    write_pipes(file := tmp_path / "a.gpkg", layer_options={"SPATIAL_INDEX": "NO"})
    with closing(sqlite3.connect(file)) as database, database:
        database.execute("UPDATE a SET geom = substr(geom, 1, 60) WHERE fid = 7")
    assert read(file.read_bytes())[0] == {"fault": "part_damaged", "facts": {"name": "a"}}


def test_tables_in_different_systems_and_with_mandatory_heights_are_read(tmp_path):
    write(file := tmp_path / "a.gpkg", PIPE, layer="vann")
    write_pipes(file, (5.3, 60.3), layer="avløp", crs="EPSG:4258")
    with closing(sqlite3.connect(file)) as database, database:
        database.execute("UPDATE gpkg_geometry_columns SET z = 1 WHERE table_name = 'vann'")
    outcome, pipes = read(file.read_bytes())
    assert outcome == {"objects": PIPES + 1, "skipped": 0}
    assert {round(each["paths"][0][0][0], 1) for each in pipes} == {5.3}


def test_only_the_map_data_counts_towards_the_size_of_a_zip(tmp_path):
    write_pipes(tmp_path / "a.shp")

    def with_large(name):
        packed = io.BytesIO(zipped(tmp_path, without=".cpg"))
        with zipfile.ZipFile(packed, "a", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
            archive.writestr(name, bytes(301 * 2**20))
        return read(packed.getvalue())[0]

    assert with_large("ortofoto.tif") == {"objects": PIPES, "skipped": 0}
    assert with_large("Eksport/a.cpg") == {"fault": "zip_too_large", "facts": {"most": 300}}


@pytest.mark.parametrize("name", ["a.qlr", "a.shp.iso.xml", "koder.csv", "a.ukjent", "LESMEG"])
def test_an_unknown_companion_file_is_ignored(tmp_path, name):
    write_pipes(tmp_path / "a.shp")
    (tmp_path / name).write_bytes(b"no pipes")

    assert read(zipped(tmp_path))[0] == {"objects": PIPES, "skipped": 0}


@pytest.mark.parametrize("name", ["avlop.zip", "avlop.tab", "b.ndjson", "b.gml"])
def test_map_data_that_is_not_read_refuses_a_zip(tmp_path, name):
    write_pipes(tmp_path / "a.shp")
    (tmp_path / name).write_bytes(b"more pipes")

    assert read(zipped(tmp_path))[0] == {"fault": "zip_other", "facts": {"name": name}}


@pytest.mark.parametrize(
    ("code", "network"), [("GASS", "other"), ("Ledning", "water"), ("", "water")]
)
def test_an_unknown_code_does_not_get_the_network_of_its_table(tmp_path, code, network):
    write(file := tmp_path / "a.gpkg", PIPE, {"TEMA": code}, layer="Vannledninger")

    assert read(file.read_bytes())[1][0]["network"] == network


@pytest.mark.parametrize(("written", "shown"), [("DN 1 600", "1600"), ("600x900", "600x900")])
def test_a_dimension_loses_no_digits(tmp_path, written, shown):
    write(file := tmp_path / "a.gpkg", PIPE, {"DIMENSJON": written})

    assert read(file.read_bytes())[1][0]["dimension"] == shown


SOSI_HEADER = ".HODE\n..TEGNSETT UTF-8\n..TRANSPAR\n...KOORDSYS 22\n...ORIGO-NØ 0 0\n...ENHET 1\n"


def curve(serial, code, *points):
    positions = "\n".join(f"{NORTH + north} {EAST + east}" for east, north in points)
    return f".KURVE {serial}:\n..OBJTYPE {code}\n..NØ\n{positions}\n"


def test_a_route_adds_only_what_its_curves_do_not_say():
    main = curve(1, "Vannledning\n..DIMENSJON 600", (0, 0), (9, 0))
    trench = curve(2, "Grøft", (9, 0), (9, 9))
    route = ".TRASE 3:\n..OBJTYPE Spillvannsledning\n..DIMENSJON 200\n..REF :1 :2\n"
    _, pipes = read(f"{SOSI_HEADER}{main}{trench}{route}.SLUTT\n".encode())

    assert [(x["network"], x["dimension"]) for x in pipes] == [("water", "600"), ("sewage", "200")]


@pytest.mark.parametrize(
    ("network", "tables"),
    [
        ("water", "Vann Drikkevann Hovedvannledning VA_Vann EksisterendeVannledning Råvann"),
        ("stormwater", "Overflatevann Regnvann Takvann"),
        ("other", "Sigevann Kjølevann Groundwater"),
        ("sewage", "Gråvann"),
    ],
)
def test_not_every_word_that_ends_in_water_names_the_water_network(tmp_path, network, tables):
    for table in tables.split():
        write(file := tmp_path / f"{table}.gpkg", PIPE, {"TEMA": ""}, layer=table)
        assert (table, read(file.read_bytes())[1][0]["network"]) == (table, network)


def test_a_pipe_that_bounds_an_area_stays_in_the_layer():
    pipe, fence = (
        curve(1, "Vannledning", (0, 0), (9, 0)),
        curve(2, "Gjerde", (9, 0), (9, 9), (0, 0)),
    )
    outcome, pipes = read(f"{SOSI_HEADER}{pipe}{fence}.FLATE 3:\n..REF :1 :2\n.SLUTT\n".encode())

    assert (outcome, pipes[0]["network"]) == ({"objects": 1, "skipped": 1}, "water")


@pytest.mark.parametrize("part", ["a.shp", "a.shx", "a.dbf"])
@pytest.mark.parametrize("size", [512, 100_000])
def test_a_part_that_is_zeroed_anywhere_never_gives_a_partial_import(tmp_path, part, size):
    write_pipes(tmp_path / "a.shp")
    whole, content = read(zipped(tmp_path)), (tmp_path / part).read_bytes()
    for at in (108, *range(0, len(content), 236), len(content) - 80, len(content) - 12):
        zeros = bytes(len(content[at : at + size]))
        (tmp_path / part).write_bytes(content[:at] + zeros + content[at + size :])
        result = read(zipped(tmp_path))
        assert "fault" in result[0] or result == whole, at


def test_a_table_that_pads_its_text_with_zeros_is_read(tmp_path):
    write_pipes(tmp_path / "a.shp")
    whole, dbf = read(zipped(tmp_path)), (tmp_path / "a.dbf").read_bytes()
    (tmp_path / "a.dbf").write_bytes(dbf.replace(b"9      ", b"9\0\0\0\0\0 "))

    assert (tmp_path / "a.dbf").read_bytes() != dbf
    assert read(zipped(tmp_path))[0] == whole[0]


@pytest.mark.parametrize(
    ("geometry", "fault"),
    [
        ({"type": "Linestring", "coordinates": [[5, 60], [5, 61]]}, "damaged"),
        ({"coordinates": [[5, 60], [5, 61]]}, "damaged"),
        ({"type": "LineString"}, "damaged"),
        ({"type": "LineString", "coordinates": []}, None),
        (None, None),
    ],
)
def test_a_malformed_geometry_is_not_taken_for_an_empty_one(geometry, fault):
    pipe = {"type": "LineString", "coordinates": [[5, 60], [5, 60.1]]}
    features = [{"type": "Feature", "geometry": each} for each in (pipe, geometry)]

    assert read(json.dumps({"features": features}).encode())[0].get("fault") == fault
