"""Fixtures that run notify against its own database with scripted providers."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from services.chassis.db.transaction import begin
from services.identity.contract.events.people import PersonChanged
from services.notify.delivery import lanes
from services.notify.delivery.store import preferences
from services.notify.settings import addresses, seal_settings, text_pace
from tests.storage.notify.case_events import approved
from tests.storage.notify.driver import SYSTEM, Driver, MailClient, Telephone
from tests.storage.notify.outside import Outside, outside


@pytest.fixture
def driver(database: str, monkeypatch: pytest.MonkeyPatch) -> Driver:
    """A test driver with an empty database and the real clock."""
    addresses.cache_clear()
    seal_settings.cache_clear()
    monkeypatch.setenv("TEXTS_A_MINUTE", "0")
    text_pace.cache_clear()
    made = Driver(monkeypatch, Telephone(), MailClient())
    monkeypatch.setattr(lanes, "telephone", lambda: made.telephone)
    monkeypatch.setattr(lanes, "mail_client", lambda: made.post)
    return made


@pytest.fixture(scope="session")
def world(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Outside]:
    """A sandbox of external services, private to these tests."""
    with outside(tmp_path_factory.mktemp("outside")) as made:
        yield made


@pytest.fixture
def healed(world: Outside) -> Iterator[Outside]:
    """The sandbox, with injected faults cleared before and after the test."""
    world.fail("all", "none")
    yield world
    world.fail("all", "none")


@pytest.fixture
def known(driver: Driver) -> Driver:
    """A test driver with Nora, her firm and a caseworker stored, and earlier messages cleared."""
    driver.know_nora()
    driver.consume(
        PersonChanged(
            person_id="sara",
            revision=1,
            name="Sara Sak",
            email="sara@vann.example",
            mobile=None,
            language="nb",
            firm_ids=[],
            staff_of=["eksempel"],
            staff_roles=["caseworker"],
        )
    )
    with begin(SYSTEM) as work:
        preferences.put(work.session, "sara", new_work=False)
    driver.consume(approved())
    driver.deliver()
    driver.post.mails.clear()
    driver.post.envelopes.clear()
    return driver
