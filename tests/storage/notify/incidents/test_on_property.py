"""The incidents on a property."""

from __future__ import annotations

from typing import Any

from services.chassis.db.transaction import begin
from services.notify.contract.operations.joining import JoinIncidents
from services.notify.contract.operations.property_incidents import ListPropertyIncidents
from services.notify.contract.types.emergencies import Place
from services.notify.incidents.model.incidents import Incident
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, Driver, staff
from tests.storage.notify.incidents.test_incidents import DUTY, report, watch

__all__ = ["watch"]
ASKED = ListPropertyIncidents(
    gnr=16, bnr=12, case_ids=["case"], addresses=["Øvre gate 1 B"], positions=[(60.39, 5.32)]
)


def reported(driver: Driver, number: int, **place: Any) -> str:
    reference = f"A-{number:06}"
    driver.later(minutes=1)
    driver.request(report(reference=reference, source=reference, place=Place(**place)))
    return reference


def found(driver: Driver, request: ListPropertyIncidents = ASKED) -> list[tuple[str, str]]:
    return [(each.reference, each.matched_by) for each in driver.request(request, DUTY).items]


def test_incidents_match_by_number_case_address_or_position(watch: Driver) -> None:
    by_number = reported(watch, 1, gnr=16, bnr=12, lat=60.39, lon=5.32)
    by_case = reported(watch, 2, text="Bak skolen")
    with begin(SYSTEM) as work:
        work.session.get_one(Incident, by_case).facts = {"case_id": "case"}
    by_address = reported(watch, 3, address="øvre Gate 1b, 5003 Fjordby")
    by_position = reported(watch, 4, lat=60.3902, lon=5.32)
    reported(watch, 5, gnr=16, bnr=123)
    reported(watch, 6, address="Øvre gate 11 B")
    reported(watch, 7, lat=60.3902, lon=5.3204)  # 31 m away, but inside the square
    assert found(watch) == [
        (by_position, "position"),
        (by_address, "address"),
        (by_case, "case"),
        (by_number, "number"),
    ]
    only_numbers = ListPropertyIncidents(gnr=16, bnr=12, addresses=[" "])
    assert found(watch, only_numbers) == [(by_number, "number")]


def test_merged_reports_appear_once_as_their_main_incident(watch: Driver) -> None:
    main = reported(watch, 1, address="Nedre gate 9")
    for number in (2, 3):
        part = reported(watch, number, gnr=16, bnr=12)
        watch.request(JoinIncidents(reference=part, into=main), DUTY)
    assert found(watch) == [(main, "number")]


def test_only_the_utilitys_incident_readers_get_them(watch: Driver) -> None:
    reported(watch, 1, gnr=16, bnr=12)
    assert len(watch.request(ASKED, staff("auditor")).items) == 1
    assert watch.request(ASKED, staff("duty_officer", utility=OTHER_UTILITY)).items == []
    assert watch.refused(ASKED, staff("caseworker")) == "RoleMissing"
