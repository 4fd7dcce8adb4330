"""What a phone stores for use without a connection."""

from __future__ import annotations

import re
from datetime import UTC, date, datetime

import pytest

from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.jobs import ListJobs
from services.cases.contract.types.calendar import Calendar
from services.cases.contract.types.catalogue import Catalogue
from services.cases.contract.types.jobs import Jobs
from services.chassis import clock
from tests.unit.gateway.features.quick_form.test_any_type import RAIN_GARDEN

pytestmark = pytest.mark.anyio


async def test_the_page_has_three_days_of_visits_and_the_forms_that_the_user_can_send(
    as_firm, bus, set_clock
):
    set_clock(datetime(2026, 9, 11, 10, tzinfo=UTC))
    summary = RAIN_GARDEN.summary(clock.now(), None).model_copy(
        update={"professions": ["rorlegger"]}
    )
    changes = {"OWN": {}, "CLOSED": {"open": False}, "OTHERS": {"professions": ["konsulent"]}}
    types = [summary.model_copy(update={"code": code, **own}) for code, own in changes.items()]
    bus.answer(ListCaseTypes, Catalogue(items=types))
    bus.answer(ListJobs, Jobs(items=[]))
    bus.answer(GetCalendar, Calendar(items=[]))
    page = (await as_firm.get("/uten-nett")).text
    assert set(re.findall(r"/saker/ny/(\w+)/rask", page)) == {"OWN"}
    assert bus.of(GetCalendar)[0].request == GetCalendar(
        from_=date(2026, 9, 11), to=date(2026, 9, 14)
    )
