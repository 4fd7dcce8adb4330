"""Interruptions lose no typed text and cause no duplicate submissions.

`INTERRUPTED` sets the number of forms to fill in, and `SEED` the random choices.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from random import Random

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.interruptions import FORMS, INTERRUPTIONS, SENDING, Driver, Form, Town
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until

INTERRUPTED = int(os.environ.get("INTERRUPTED", len(FORMS)))
SEED = os.environ.get("SEED", "20261217")
WHO = {"contractor": FIRM_ADMIN, "operator": STAFF["caseworker"]}
pytestmark = pytest.mark.timeout(120 + 90 * INTERRUPTED)


@pytest.fixture
def town(testbed: Description) -> Iterator[Town]:
    with (
        Visitor(testbed) as firm,
        Visitor(testbed, "operator") as one,
        Visitor(testbed, "operator") as other,
    ):
        firm.log_in(*FIRM_ADMIN)
        one.log_in(*STAFF["caseworker"])
        other.log_in(*STAFF["approver"])
        yield Town(firm, one, other)


def sit_down(new_client: NewWindow, portal: str) -> Driver:
    """Log in twice and return a window that uses the second session."""
    window = new_client(portal)
    logins = []
    for _ in range(2):
        window.page.context.clear_cookies()
        window.log_in_anew(*WHO[portal])
        logins.insert(0, window.page.context.cookies())
    return Driver(window, logins)


def test_nothing_typed_is_lost_and_nothing_is_sent_twice(new_client: NewWindow, town: Town) -> None:
    desks = {portal: sit_down(new_client, portal) for portal in WHO}
    chance = Random(SEED)
    for number in range(INTERRUPTED):
        form = FORMS[number % len(FORMS)]
        fill_in(desks[form.portal], form, town, chance)


def test_new_tab_shows_an_autosave_that_arrived_after_it_was_rendered(
    new_client: NewWindow, town: Town
) -> None:
    form = next(each for each in FORMS if each.action == "work")
    town.begin(draft=True, asked=False)
    window, path = new_client(), form.page.format(case=town.case)
    window.log_in(*FIRM_ADMIN, at=path)
    old, context = window.page, window.page.context
    rendered = old.evaluate("fetch(location.href).then((answer) => answer.text())")
    old.evaluate("() => { window.setTimeout = () => 1; }")  # only leaving the page saves it
    old.fill(form.field, "Ny stikkledning")
    key = old.locator("form[data-autosave] [name=key]").input_value()
    old.goto("about:blank")
    until(lambda: any(key in each["value"] for each in context.cookies()), what="the autosave")
    window.page = context.new_page()
    old.close()
    window.page.route(f"**{path}", lambda to: to.fulfill(body=rendered, content_type="text/html"))
    window.open(path)
    expect(window.page.locator(form.field)).to_have_value("Ny stikkledning")


def fill_in(desk: Driver, form: Form, town: Town, chance: Random) -> None:
    """Fill in one form, interrupt it twice, and submit it in a randomly chosen way."""
    town.begin(draft=form.action == "work", asked=form.action == "svar")
    desk.path = form.page.format(case=town.case)
    desk.window.open(desk.path)
    desk.window.reveal(form.selector)
    words = f"Skrevet {seeded.word(12)}"
    for interrupt in chance.sample(INTERRUPTIONS, 2):
        words += f", så {interrupt.__name__}"
        desk.window.page.fill(form.field, words)
        interrupt(desk)
        expect(desk.window.page.locator(form.field)).to_have_value(words)
    if form.action in ("avslutt", "mangelbrev") and chance.random() < 0.5:
        be_late(desk, form, town, words)
    send = chance.choice(SENDING)
    send(desk, form)
    until(lambda: town.heard(form.told, words) > 0, what=f"{form.action} {send.__name__}")
    assert town.heard(form.told, words) == 1, (form, send.__name__)
    desk.window.open(desk.path)
    if form.action != "work":
        expect(desk.window.page.locator(".typed")).to_have_count(0)


def be_late(desk: Driver, form: Form, town: Town, text: str) -> None:
    """Submit after a colleague closed the case; the text survives until it is reopened."""
    town.close()
    desk.window.page.click(form.button)
    desk.window.settle()
    expect(desk.window.page.get_by_role("alert")).to_contain_text("Saken er avsluttet")
    expect(desk.window.page.locator("main")).to_contain_text(text)
    town.reopen()
    desk.window.open(desk.path)
    expect(desk.window.page.locator(form.field)).to_have_value(text)
