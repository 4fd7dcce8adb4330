"""Submission of every case type: numbering, routing and the expected answer date."""

from __future__ import annotations

from datetime import date, time

import pytest

from services.cases.contract.operations.handling import ConfigureZone
from services.cases.contract.operations.reading import ListCases
from services.chassis.messages import Actor
from services.chassis.norway import at_local_time, end_of_day
from tests.storage.cases.complete_forms import COMPLETE
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import BERGEN, CASEWORKER, FIRM, SYSTEM

EVERYBODY = FIRM.model_copy(
    update={"professions": frozenset({"rorlegger", "entreprenor", "konsulent"})}
)
FOLLOWING = {"ETTER", "DISP", "REV", "KLAGE"}
"""Types that refer to another case; tested in test_following_cases.py."""


@pytest.fixture
def applicant(driver: Driver) -> Actor:
    """A firm that can submit every type, with a zone that covers its property."""
    driver.request(
        ConfigureZone(
            utility=BERGEN,
            code="nord",
            name="Sone nord",
            email="nord@vann.example",
            phone="+4755500011",
            kommunenr="4601",
            gnr_from=1,
            gnr_to=200,
        ),
        SYSTEM,
    )
    return EVERYBODY


def test_every_type_reaches_its_zone_with_a_number_and_an_expected_answer(
    driver: Driver, applicant: Actor
) -> None:
    sent = {kind: driver.submitted(kind, applicant) for kind in sorted(set(COMPLETE) - FOLLOWING)}
    assert {case.status for case in sent.values()} == {"received"}
    assert {case.zone for case in sent.values()} == {"nord"}
    assert len({case.number for case in sent.values()}) == len(sent)
    assert all(case.expected_by for case in sent.values())
    queue = driver.request(ListCases(limit=100), CASEWORKER).items
    assert {row.type for row in queue} == set(sent)
    received = {event["type"]: event for event in driver.published("case_received")}
    assert set(received) == set(sent)
    pipes = {label["nb"]: output for label, output in received["PLUG"]["summary"]}
    assert pipes["Plugger"] == "Vann, En tekst, Ble plugget: 1. desember 2026, En tekst"


@pytest.mark.parametrize(
    ("received_on", "last_day"),
    [
        pytest.param(date(2026, 9, 7), date(2026, 9, 21), id="Monday"),
        pytest.param(date(2026, 9, 6), date(2026, 9, 18), id="Sunday"),
        pytest.param(date(2026, 5, 11), date(2026, 5, 27), id="Ascension Day and Whit Monday"),
    ],
)
def test_working_days_are_counted_where_the_type_says_so(
    driver: Driver, applicant: Actor, received_on: date, last_day: date
) -> None:
    driver.at(at_local_time(received_on, time(12)))
    assert driver.submitted("VANNPOST", applicant).expected_by == end_of_day(last_day)
