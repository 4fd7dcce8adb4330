"""Old cases' places: former municipality numbers, spellings, and what 0.5 stored of them."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from services.cases.contract.operations.legacy_cases import BringOverLegacyCases, GetLegacyImport
from services.cases.contract.operations.meters import ListMeters
from services.cases.contract.operations.properties import GetPropertyHistory
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.zones import SetZone
from services.cases.migrations import cases_0086_places_and_snapshots as migration
from tests.storage.lives.test_meter_register import SAMPLES
from tests.storage.lives.test_meters import look_up
from tests.unit.chassis.test_same_place import SPELLINGS

HEADER = "Saksnr;Sakstype;Status;Mottatt;Orgnr;Gnr;Bnr;Adresse\n"


@pytest.fixture(autouse=True)
def _zone(life):
    ranges = [{"kommunenr": "4601", "gnr_from": 1, "gnr_to": 999}]
    life.call("staff", SetZone(code="by", name="By", ranges=ranges))


def bring_over(life, content=None):
    if content:
        life.town.post("/api/v1/operator/imports/file?dry_run=false", content)
    for _ in range(3):
        life.call("staff", BringOverLegacyCases())
        life.town.portal.sweep("import_legacy_batch")


def on_plot(life):
    return life.call("staff", GetPropertyHistory(kommunenr="4601", gnr=954, bnr=1)).total


def found(life, q):
    return sorted(x.place for x in life.call("staff", ListCases(q=q)).items)


def migrate(life, monkeypatch, as_in_0_5):
    life.town.portal.sql("cases", as_in_0_5)
    with life.town.portal.owner("cases").begin() as connection:
        monkeypatch.setattr(migration, "op", SimpleNamespace(get_bind=lambda: connection))
        migration.convert()


def test_a_search_finds_every_spelling_of_a_street(life):
    spellings = SPELLINGS[:6]
    rows = (
        f"{n}/{k};SAN;Avsluttet;04.03.2020;311153056;956;{n + 1};{address}"
        for n, each in enumerate(spellings)
        for k, address in enumerate(each)
    )
    bring_over(life, (HEADER + "\n".join(rows)).encode())

    for each in spellings:
        assert [found(life, typed) for typed in each] == [sorted(each)] * len(each)
    assert len(found(life, "Tjønnmyrveg")) == 3
    assert found(life, "Tjønnmyrveg 8") == found(life, "Aas") == []


def test_an_old_case_without_a_plot_is_found_by_its_address(life):
    bring_over(life, f"{HEADER}1;SAN;Avsluttet;04.03.2020;311153056;;;Tapteveien 77\n".encode())

    assert found(life, "Taptevegen 77") == ["Tapteveien 77"]


def test_old_cases_are_on_their_property_whatever_its_number_was(life, monkeypatch):
    for sample in ("former-municipality", "street-spellings"):
        bring_over(life, (SAMPLES / f"cases-{sample}.csv").read_bytes())
    assert (on_plot(life), len(found(life, "Starrmyrveien 7"))) == (3, 3)

    stored = """UPDATE "case" SET answers_text = '', form = replace(form::text, '4601', was)::jsonb,
        property_text = replace(property_text, '4601', was)
    FROM (VALUES ('2017/90', '1201'), ('2022/92', '0004')) AS old (known, was) WHERE number = known;
    UPDATE "case" SET answers_text = ''"""
    migrate(life, monkeypatch, stored)
    assert (on_plot(life), len(found(life, "Starrmyrveien 7"))) == (2, 3)
    assert life.call("staff", GetLegacyImport()).unread == 1
    bring_over(life)
    assert on_plot(life) == 3


def test_a_stored_register_has_the_same_meters_in_use(life, monkeypatch):
    stored = """
    INSERT INTO meter_fact (utility, key, number, kind, kommunenr, plot, fnr, snr, address, street,
        reading, read_on, removed_on, recorded_on, case_number)
    SELECT utility, key, key, kind, '', '', 0, 0, address, 'øvreve', 5, read::date, removed::date,
        recorded::date, '' FROM zone, (VALUES
        ('1', 'imported', 'Øvre vei 1', '2026-01-01', NULL, '2026-01-02'),
        ('1', 'imported', 'Øvre vei 9', '2020-01-01', NULL, '2026-02-02'),
        ('2', 'removed', 'Øvre vei 2', '2026-03-01', '2026-03-01', '2026-03-02'),
        ('2', 'imported', 'Øvre vei 2', '2026-01-01', NULL, '2026-06-01'),
        ('3', 'disputed', 'Øvre vei 3', '2026-03-01', NULL, '2026-06-01')
    ) AS facts (key, kind, address, read, removed, recorded) WHERE code = 'by';
    INSERT INTO meter_flag SELECT utility, '2', true, false FROM zone WHERE code = 'by'"""
    migrate(life, monkeypatch, stored)

    meters = life.call("staff", ListMeters()).items
    assert [(x.number, bool(x.removed_on)) for x in meters] == [
        ("1", False),
        ("2", True),
        ("3", False),
    ]
    assert [look_up(life, address=f"Øvreveien {n}") for n in (1, 2, 3, 9)] == ["1", None, "3", None]
