"""Fixtures for the cases service on its own database, with the catalogue published."""

from __future__ import annotations

from functools import cache

import pytest
from sqlalchemy import text

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.contract.operations.zones import SetZone
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.zones import ZoneRange
from services.cases.store import case_types
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.ordering import MONDAY
from tests.storage.cases.people import ADMINISTRATOR


@cache
def shipped_types() -> list[CaseType]:
    """Return the built-in case types, read once for all tests."""
    return [CaseType(source) for source in (*read_types(), *read_types(group="ex_officio"))]


@cache
def compiled_types() -> dict[tuple[str, int], CaseType]:
    """Return the built-in case types in the form in which the service caches them."""
    return {
        (each.definition.code, each.definition.version): CaseType(each.source, published=True)
        for each in shipped_types()
    }


def publish_shipped_types(work: Work) -> None:
    """Publish the built-in types once per database, then copy them, which is ten times as fast."""
    if work.session.scalar(text("SELECT to_regclass('shipped.case_type_version') IS NOT NULL")):
        copied = "INSERT INTO case_type_version SELECT * FROM shipped.case_type_version"
        work.session.execute(text(copied))
        return
    case_types.publish(work.session, shipped_types(), work.now)
    work.session.execute(text("CREATE SCHEMA shipped"))
    copy = (
        "CREATE TABLE shipped.case_type_version AS TABLE case_type_version;"
        " ALTER TABLE shipped.case_type_version DROP has_work"  # generated, so not to be inserted
    )
    work.session.execute(text(copy))


@pytest.fixture
def driver(database: str, monkeypatch: pytest.MonkeyPatch) -> Driver:
    """A test client for a utility with no cases."""
    # Copy the cache, because tests publish their own versions.
    monkeypatch.setattr(case_types, "_compiled", {**compiled_types()})
    case_types.clear_newest_cache()
    with begin(Actor.system("cases")) as work:
        publish_shipped_types(work)
    return Driver(monkeypatch)


@pytest.fixture
def approved(driver: Driver) -> CaseView:
    """An approved case in a named zone, on a Monday morning."""
    driver.at(MONDAY)
    everywhere = [ZoneRange(kommunenr="4601", gnr_from=1, gnr_to=999)]
    zone = SetZone(code="sentrum", name="Sentrum", email="sentrum@vann.example", ranges=everywhere)
    driver.request(zone, ADMINISTRATOR)
    return driver.decided(outcome="approved")
