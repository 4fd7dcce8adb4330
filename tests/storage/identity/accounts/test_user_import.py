"""Importing users from a file: dry run and idempotent import."""

from __future__ import annotations

import base64

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import StepUpNeeded, UnreadableFile
from services.identity.contract.operations.user_import import ImportUsers
from services.identity.contract.operations.users import ListUsers, RemoveUser
from services.identity.contract.types.user_import import ImportReport
from tests.storage.identity.driver import NORA, OTHER_ORGNR, TRAINING, Driver

HEADER = "e-post;navn;orgnr;roller"
KARI = "kari@kum.example;Kari Kum;312124718;administrator"
NORA_TOO = f"{NORA};Et Annet Navn;312124718;leser"
UNKNOWN = "ola@ukjent.example;Ola Ukjent;123456785;leser"


@pytest.fixture
def siri(driver: Driver) -> Actor:
    """A utility administrator. Two firms and one user already exist."""
    driver.firm()
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person()
    driver.person("siri@vann.example", mobile="+4799900011", orgnr=None, name="Siri Sjef",
                staff_roles=("administrator",))  # fmt: skip
    opened = driver.log_in("siri@vann.example", "+4799900011", portal="operator")
    return driver.actor(opened, "operator")


def file(*lines: str, dry_run: bool = False) -> ImportUsers:
    content = base64.b64encode("\r\n".join((HEADER, *lines)).encode()).decode()
    return ImportUsers(content=content, dry_run=dry_run)


def outcomes(report: ImportReport) -> list[str]:
    return [line.outcome for line in report.lines]


def test_dry_run_reports_outcomes_and_changes_nothing(driver: Driver, siri: Actor) -> None:
    driver.firm("123456785", TRAINING)
    before = (driver.count("person"), driver.count("membership"), driver.count("audit"))
    published = len(driver.published("person_changed"))
    report = driver.request(file(KARI, NORA_TOO, UNKNOWN, KARI, dry_run=True), siri)
    assert outcomes(report) == ["new", "added", "refused", "refused"]
    assert [[each.code for each in line.problems] for line in report.lines] == [
        [],
        [],
        ["firm_unknown"],
        ["repeated"],
    ]
    assert (driver.count("person"), driver.count("membership"), driver.count("audit")) == before
    assert len(driver.published("person_changed")) == published


def test_import_is_idempotent(driver: Driver, siri: Actor) -> None:
    first = driver.request(file(KARI, NORA_TOO), siri)
    assert first.counts == {"new": 1, "added": 1}
    published = driver.published("person_changed")
    again = driver.request(file(KARI, NORA_TOO), siri)
    assert again.counts == {"unchanged": 2}
    assert driver.published("person_changed") == published
    assert driver.recorded("users_imported") == [{"new": 1, "added": 1}, {"unchanged": 2}]
    rows = driver.request(ListUsers(q="kum"), siri).items
    assert [(row.name, row.roles) for row in rows] == [
        ("Kari Kum", ["firm_admin"]),
        ("Nora Nordvik", ["reader"]),
    ]


def test_imported_users_have_no_password_or_mobile(driver: Driver, siri: Actor) -> None:
    driver.request(file(KARI), siri)
    [row] = driver.request(ListUsers(q="Kari"), siri).items
    assert (row.mobile_hint, row.seen_at) == ("", None)
    with pytest.raises(Exception, match="WrongLogin"):
        driver.begin_login("kari@kum.example")


def test_roles_change_but_no_firm_loses_its_last_administrator(driver: Driver, siri: Actor) -> None:
    driver.request(file(KARI, NORA_TOO), siri)
    changed = driver.request(file(f"{NORA};Nora;312124718;søker+leser"), siri)
    assert outcomes(changed) == ["changed"]
    demoted = driver.request(file("kari@kum.example;Kari Kum;312124718;leser"), siri)
    assert [each.code for each in demoted.lines[0].problems] == ["last_administrator"]
    [row] = driver.request(ListUsers(q="Kari"), siri).items
    assert row.roles == ["firm_admin"]
    driver.request(file(f"{NORA};Nora;312124718;administrator"), siri)
    assert outcomes(driver.request(file("kari@kum.example;Kari Kum;312124718;leser"), siri)) == [
        "changed"
    ]


def test_import_requires_an_administrator_with_recent_step_up(driver: Driver, siri: Actor) -> None:
    assert isinstance(driver.refused(file(KARI), driver.registrar()), RoleMissing)
    no_table = ImportUsers(content=base64.b64encode(b"%PDF-1.7").decode())
    assert isinstance(driver.refused(no_table, siri), UnreadableFile)
    driver.later(601)
    assert isinstance(driver.refused(file(KARI), siri), StepUpNeeded)


def test_a_removed_user_is_not_added_again(driver: Driver, siri: Actor) -> None:
    driver.request(file(KARI, per := "per@kum.example;Per Kum;312124718;leser"), siri)
    [user] = driver.request(ListUsers(q="per@kum"), siri).items
    driver.request(RemoveUser(person_id=user.person_id, firm_id=user.firm_id), siri)

    assert [x.code for x in driver.request(file(per), siri).lines[0].problems] == ["user_removed"]


def test_a_user_whom_the_file_marks_as_inactive_is_refused(driver: Driver, siri: Actor) -> None:
    content = base64.b64encode(f"{HEADER};Aktiv\n{KARI};Ja\n{NORA_TOO};Nei\n".encode()).decode()

    assert outcomes(driver.request(ImportUsers(content=content), siri)) == ["new", "refused"]
