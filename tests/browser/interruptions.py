"""The forms of both portals under test, and ways to interrupt filling in and sending them."""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

import httpx
from playwright.sync_api import Error, Route, expect

from services.chassis import clock
from tests.browser.conftest import Window
from tests.journeys.cases import sent_in
from tests.journeys.visitor import Visitor


@dataclass
class Town:
    """API clients for a firm, a caseworker and an approver, and the id of the case under test."""

    firm: Visitor
    caseworker: Visitor
    approver: Visitor
    case: str = ""

    def begin(self, *, draft: bool, asked: bool) -> None:
        """Create a draft or an assigned case; with `asked`, send the latter a deficiency letter."""
        if draft:
            self.case = self.firm.post("/cases", {"type": "RORM", "title": "Avbrutt"})["case_id"]
            return
        self.case = sent_in(self.firm, "RORM")["case_id"]
        self.caseworker.act(self.case, "assign")
        if asked:
            due_on = (clock.today() + timedelta(days=14)).isoformat()
            missing = [{"code": "clarify", "text": "Hvor går ledningen?"}]
            self.caseworker.act(self.case, "request_information", missing=missing, due_on=due_on)

    def close(self) -> None:
        """Close the case as a colleague."""
        self.caseworker.act(self.case, "close", reason="Ferdig behandlet")

    def reopen(self) -> None:
        """Reopen the case as the approver."""
        self.approver.act(self.case, "reopen", reason="Lukket ved en feil")

    def heard(self, part: str, text: str) -> int:
        """Count the exact occurrences of the text in one of the case's API resources."""
        reported = self.firm.get(f"/cases/{self.case}{part}")
        return json.dumps(reported, ensure_ascii=False).count(json.dumps(text, ensure_ascii=False))


@dataclass(frozen=True)
class Form:
    """A form under test: its portal, its action, and the API resource that shows the result."""

    portal: str
    action: str
    told: str = ""
    page: str = "/saker/{case}"

    @property
    def selector(self) -> str:
        """The selector of the form element."""
        return f'form[action$="/{self.action}"]'

    @property
    def field(self) -> str:
        """The selector of the form's first text area."""
        return f"{self.selector} textarea >> nth=0"

    @property
    def button(self) -> str:
        """The selector of the form's submit button."""
        return f"{self.selector} :is(.actions [type=submit], [value=next]) >> nth=0"


FORMS = (
    Form("contractor", "melding", "/messages"),
    Form("contractor", "ettersend", "/submissions"),
    Form("contractor", "svar"),
    Form("contractor", "work", page="/saker/{case}/skjema/work"),
    Form("operator", "melding", "/messages"),
    Form("operator", "avslutt", "/timeline"),
    Form("operator", "mangelbrev"),
)


@dataclass
class Driver:
    """A user's window, its current path, and the cookies of two sessions."""

    window: Window
    logins: list[list[Any]]
    path: str = ""

    def reload(self) -> None:
        """Reload the page, as a user does or as a browser does after discarding a tab."""
        self.window.page.reload()

    def drop_tab(self) -> None:
        """Close the tab and open a new one, as when a phone runs out of memory."""
        dropped = self.window.page
        self.window.page = dropped.context.new_page()
        dropped.close()
        self.window.open(self.path)

    def reload_offline(self) -> None:
        """Reload the page while offline, then open it again online."""
        context = self.window.page.context
        context.set_offline(True)
        with contextlib.suppress(Error):  # the browser shows its own offline page
            self.window.page.reload()
        context.set_offline(False)
        self.window.open(self.path)

    def end_session(self) -> None:
        """End the session, get redirected to the login page, and return in a new session."""
        context = self.window.page.context
        context.clear_cookies()
        self.window.open(self.path)
        expect(self.window.page).to_have_url(re.compile("/logg-inn"))
        self.logins.reverse()
        context.add_cookies(self.logins[0])
        self.window.page.reload()


INTERRUPTIONS: tuple[Callable[[Driver], None], ...] = (
    Driver.reload,
    Driver.drop_tab,
    Driver.reload_offline,
    Driver.end_session,
)


def press(desk: Driver, form: Form) -> None:
    """Submit the form normally."""
    desk.window.page.click(form.button)
    desk.window.settle()


def press_twice(desk: Driver, form: Form) -> None:
    """Submit the form with a double click."""
    desk.window.page.dblclick(form.button)
    desk.window.settle()


def press_without_line(desk: Driver, form: Form) -> None:
    """Submit while offline; the form is sent automatically after reconnecting."""
    page = desk.window.page
    page.context.set_offline(True)
    page.click(form.button)
    expect(page.locator("#offline")).to_contain_text("Skjemaet sendes når nettet er tilbake")
    page.context.set_offline(False)
    expect(page.locator("#offline")).to_be_hidden()


def lose_answer(route: Route) -> None:
    """Let the POST reach the server but drop its response."""
    request = route.request
    if request.method != "POST":
        route.continue_()
        return
    there = urlsplit(request.url)
    headers = request.all_headers() | {"host": there.netloc}
    body = request.post_data_buffer
    httpx.post(f"http://127.0.0.1:{there.port}{there.path}", headers=headers, content=body)
    route.abort("connectionreset")


def press_and_hear_nothing(desk: Driver, form: Form) -> None:
    """Submit and lose the response, then return and resend if the form is still there."""
    page = desk.window.page
    page.route(f"**/{form.action}", lose_answer)
    with page.expect_event("requestfailed", lambda request: request.method == "POST"):
        page.click(form.button)
    page.unroute(f"**/{form.action}")
    page.context.clear_cookies(name="__Host-taken")
    desk.window.open(desk.path)
    if page.locator(form.field).count() and page.locator(form.field).input_value():
        press(desk, form)
    elif page.locator(".typed").count():
        expect(page.locator(".typed")).to_contain_text("Se om det står på siden")
        page.locator(".typed [data-discard]").click()


SENDING: tuple[Callable[[Driver, Form], None], ...] = (
    press,
    press_twice,
    press_without_line,
    press_and_hear_nothing,
)
