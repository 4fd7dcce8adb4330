"""Identity's audit log, as read by administrators and auditors."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.operations.people import UpdateMe
from services.identity.contract.operations.trail import ListTrail, RecordExport
from tests.storage.identity.driver import BERGEN, NORA, TRAINING, Driver


@pytest.fixture
def auditor(driver: Driver) -> Actor:
    roles = frozenset({"auditor"})
    return Actor(audience="operator", user_id="rita", name="Rita", utility=BERGEN, roles=roles)


@pytest.fixture
def nora(driver: Driver) -> Actor:
    driver.firm()
    driver.person()
    with pytest.raises(Exception, match="WrongLogin"):
        driver.begin_login(password="et helt annet passord")
    return driver.actor(driver.log_in())


def tags(driver: Driver, auditor: Actor, **wanted: object) -> list[str]:
    request = ListTrail.model_validate(wanted)
    return [entry.tag for entry in driver.request(request, auditor).items]


def test_audit_log_shows_a_persons_changes_and_failed_attempts(
    driver: Driver, nora: Actor, auditor: Actor
) -> None:
    driver.request(UpdateMe(name="Nora Pump"), nora)
    found = tags(driver, auditor, person_id=nora.user_id)
    assert found[0] == "person_changed.v1"
    assert {"login_refused.v1", "session_opened.v1"} <= set(found)
    entry = driver.request(ListTrail(person_id=nora.user_id), auditor).items[0]
    assert (entry.actor_id, entry.actor_name) == (nora.user_id, "Nora Nordvik")
    assert entry.position == len([tag for tag in found if tag != "trail_read"])


def test_changes_and_attempts_are_separate_streams(
    driver: Driver, nora: Actor, auditor: Actor
) -> None:
    assert tags(driver, auditor, stream="tries", person_id=nora.user_id) == ["login_refused.v1"]
    changes = tags(driver, auditor, stream="changes")
    assert "login_refused.v1" not in changes
    assert "session_opened.v1" in changes


def test_audit_log_is_filtered_by_tag_and_time_and_paginated(
    driver: Driver, nora: Actor, auditor: Actor
) -> None:
    assert set(tags(driver, auditor, tag="session_")) == {"session_opened.v1"}
    assert tags(driver, auditor, tag="%") == []
    assert tags(driver, auditor, until=clock.now() - timedelta(days=1)) == []
    whole = tags(driver, auditor, stream="changes", limit=100)
    paged: list[str] = []
    cursor = ""
    while True:
        page = driver.request(ListTrail(stream="changes", limit=2, cursor=cursor), auditor)
        paged += [entry.tag for entry in page.items]
        if page.next is None:
            break
        cursor = page.next
    assert paged == whole


def test_reading_the_audit_log_is_audited(driver: Driver, nora: Actor, auditor: Actor) -> None:
    tags(driver, auditor, person_id=nora.user_id, tag="session_")
    assert driver.recorded("trail_read") == [{"person_id": nora.user_id, "tag": "session_"}]
    assert tags(driver, auditor, person_id="rita", stream="tries") == ["trail_read"]


def test_other_roles_and_utilities_cannot_read_the_audit_log(
    driver: Driver, nora: Actor, auditor: Actor
) -> None:
    assert isinstance(driver.refused(ListTrail(), driver.registrar()), RoleMissing)
    elsewhere = auditor.model_copy(update={"utility": TRAINING})
    assert "session_opened.v1" not in tags(driver, elsewhere)
    assert NORA not in repr(driver.request(ListTrail(limit=100), auditor))


def test_an_export_is_audited_once_as_an_export(
    driver: Driver, nora: Actor, auditor: Actor
) -> None:
    request = ListTrail(export=True, tag="person_", limit=1)
    first = driver.request(request, auditor)
    driver.request(request.model_copy(update={"cursor": first.items[0].place}), auditor)
    assert driver.recorded("trail_exported") == [{"tag": "person_"}]
    assert driver.recorded("trail_read") == []


def test_a_list_download_is_audited_under_the_user(driver, nora, auditor):
    driver.request(RecordExport(file="saker.csv"), nora)
    assert driver.recorded("list_exported") == [{"file": "saker.csv"}]
    assert "list_exported" in tags(driver, auditor, person_id=nora.user_id)
