"""During an upgrade, this release works with tables that already have new columns."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from sqlalchemy import column, select, table, text

from services.chassis.db.transaction import begin
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import SYSTEM

HISTORIES = ("case_history", "draft_change", "submission")


@pytest.fixture
def grown(driver: Driver) -> Iterator[Driver]:
    """Add columns, as the next release's migration would."""
    with begin(SYSTEM) as work:
        for name in HISTORIES:
            work.session.execute(text(f"ALTER TABLE {name} ADD later int NOT NULL DEFAULT 7"))
    yield driver
    with begin(SYSTEM) as work:
        for name in HISTORIES:
            work.session.execute(text(f"ALTER TABLE {name} DROP later"))


def test_a_column_of_the_next_release_gets_its_default(grown: Driver) -> None:
    case = grown.submitted(description="Nytt rør")
    with begin(SYSTEM) as work:
        for name in HISTORIES:
            own = column("case_id") == case.case_id
            rows = work.session.scalars(select(column("later")).select_from(table(name)).where(own))
            assert set(rows) == {7}, name
