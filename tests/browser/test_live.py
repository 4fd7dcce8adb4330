"""Changes are pushed to open pages, which fetch only the parts that changed."""

from __future__ import annotations

from playwright.sync_api import Request, Route, expect

from deploy.local.description import Description
from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.support.waiting import until


def test_open_case_page_makes_no_requests_until_something_changes(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client()
    case_id = received(testbed, "RORM")
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")

    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(firm.page.locator("html")).to_have_attribute("data-live", "on")
    expect(firm.page.locator("#dokumenter")).to_contain_text("Kvittering")
    requested: list[str] = []
    firm.page.on("request", lambda request: note(request, requested))
    caseworker.page.goto(caseworker.url)  # allow time for any polling
    caseworker.open(f"/saker/{case_id}")
    assert requested == []

    caseworker.press("Ta saken")
    expect(firm.page.locator("#status")).to_contain_text("under behandling")
    assert requested
    parts = (f"/saker/{case_id}/del", f"/saker/{case_id}/filer/")
    assert [url for url in requested if not any(part in url for part in parts)] == []


def test_change_before_the_stream_opens_is_replayed(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN)
    case_id = received(testbed, "RORM")
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    held: list[Route] = []

    def hold(route: Route) -> None:
        held.append(route)

    firm.page.route("**/api/v1/events*", hold, times=1)
    firm.open(f"/saker/{case_id}")
    until(lambda: firm.page.evaluate("1") and held, what="the stream's request")
    caseworker.press("Ta saken")
    held[0].continue_()
    expect(firm.page.locator("#status")).to_contain_text("under behandling")


def test_change_during_an_ongoing_refresh_is_not_lost(
    new_client: NewWindow, testbed: Description
) -> None:
    firm = new_client()
    case_id = received(testbed, "RORM")
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(firm.page.locator("#dokumenter")).to_contain_text("Kvittering")
    expect(firm.page.locator("html")).to_have_attribute("data-live", "on")
    held: list[Route] = []

    def hold(route: Route) -> None:
        if held:
            route.continue_()
        else:
            held.append(route)

    firm.page.route(f"**/saker/{case_id}/del**", hold)

    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    caseworker.press("Ta saken")
    until(lambda: firm.page.evaluate("1") and held, what="the first fetch")
    old = held[0].fetch()
    notice.request_two_items(caseworker)
    expect(caseworker.page.locator("#mangler")).to_contain_text("Punkt 1")
    held[0].fulfill(response=old)
    expect(firm.page.locator("#mangler .item")).to_have_count(2)


def test_failed_refresh_is_retried(new_client: NewWindow, testbed: Description) -> None:
    firm = new_client()
    case_id = received(testbed, "RORM")
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(firm.page.locator("#dokumenter")).to_contain_text("Kvittering")
    expect(firm.page.locator("html")).to_have_attribute("data-live", "on")
    failed: list[Route] = []

    def fail_twice(route: Route) -> None:
        failed.append(route)
        route.fulfill(status=503) if len(failed) < 3 else route.continue_()

    firm.page.route(f"**/saker/{case_id}/del**", fail_twice)
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    caseworker.press("Ta saken")
    expect(firm.page.locator("#status")).to_contain_text("under behandling")
    assert len(failed) >= 3


def test_a_new_version_is_offered_and_not_forced(new_client: NewWindow) -> None:
    firm = new_client()
    firm.log_in(*FIRM_ADMIN, at="/saker")
    expect(firm.page.locator("#newer")).to_be_hidden()
    firm.page.evaluate(
        "new BroadcastChannel('live').postMessage({name: 'version', body: {build: 'x'}})"
    )
    expect(firm.page.locator("#newer")).to_be_visible()


def test_every_tab_resyncs_after_the_stream_moves_to_another_gateway(new_client: NewWindow) -> None:
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"])
    page = caseworker.page
    cut_short = "retry: 100\n\n"
    page.route(
        "**/api/v1/events*",
        lambda route: route.fulfill(body=cut_short, content_type="text/event-stream"),
    )
    caseworker.open("/")
    page.evaluate(
        """() => {
            window.otherTab = new BroadcastChannel("live");
            otherTab.onmessage = ({ data }) => {
                if (data.name === "resync") document.body.dataset.resynced = "yes";
            };
        }"""
    )
    expect(page.locator("body")).to_have_attribute("data-resynced", "yes")


def note(request: Request, requested: list[str]) -> None:
    """Record a request, except the event stream and thumbnails, which load lazily."""
    if request.resource_type != "image" and "/api/v1/events" not in request.url:
        requested.append(request.url)


def test_a_page_from_before_a_deploy_offers_the_new_version(new_client: NewWindow) -> None:
    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"])
    reported = 'event: version\ndata: {"build": "newer"}\n\n'
    caseworker.page.route(
        "**/api/v1/events*",
        lambda route: route.fulfill(body=reported, content_type="text/event-stream"),
    )
    caseworker.open("/")
    expect(caseworker.page.locator("#newer")).to_contain_text("Last på nytt")
