"""With modules switched off, no page has a dead link, the main job works and the data is kept."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator

import httpx
import pytest

from services.chassis.messages.modules import MODULES
from tests.browser import walk
from tests.browser.test_axe import STAFF_PAGES, things
from tests.journeys import test_main_job_api as main_job
from tests.journeys.conftest import FIRM_ADMIN, NewClient
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support.waiting import TIMEOUT_SECONDS

__all__ = ["things"]
LINK = re.compile(r'(?:href|hx-get)="(/[^"#]*)')
VARYING = re.compile(
    r"[0-9a-f]{32}|\?.*|(?<=/utviklere/feil/).*|(?<=/typer/).*|(?<=/operasjoner/).*"
    r"|(?<=/ordlyd/).*|(?<=/meldinger/).*|(?<=/standardtekster/).*|(?<=/katalog/)[A-Z-]+"
    r"|(?<=/ny-sak/).*"
)
"""Links that differ only in these parts lead to the same kind of page."""
SWITCH = "/operator/utility/modules"
FIRST_PAGES = {
    "duty_centre": "/vaktplan",
    "orders": "/bestillinger",
    "seminars": "/fagdager",
    "news": "/nyheter",
    "practice": "/oving",
    "owner_links": "/oppsett/eier",
    "staff_cases": "/ny-sak",
    "repair_orders": "/nytt-palegg",
    "meters": "/malere",
    "fees": "/priser",
    "address_alerts": "/adressevarsel",
    "problem_reports": "/meld-feil",
}


def crawl(visitor: Visitor, paths: list[str], tried: dict[str, int]) -> Iterator[str]:
    """Follow the links from the paths, and yield the dead ones. `tried` collects statuses."""
    queue, root = [("", path) for path in paths], f"http://127.0.0.1:{visitor.testbed.port}"
    with httpx.Client(base_url=root, headers=visitor.headers(), timeout=TIMEOUT_SECONDS) as client:
        for source, path in queue:
            kind = VARYING.sub("", path)
            if not source or kind not in tried:
                page = client.get(path)
                tried[kind] = page.status_code
                if page.is_redirect and page.headers["location"].startswith("/"):
                    queue.append((path, page.headers["location"]))
                elif page.is_success and "<main" in page.text:
                    assert 'href="tel:' in page.text, path
                    links = {html.unescape(x) for x in LINK.findall(page.text)}
                    queue += [
                        (path, x)
                        for x in sorted(links)
                        if not x.startswith("/static/")
                        and (not x.startswith("/api/") or ".rss" in x)
                    ]
            if (source and tried[kind] == 404) or tried[kind] >= 500:
                yield f"{visitor.portal} {source} -> {path}: {tried[kind]}"


@pytest.mark.parametrize(
    "off",
    [
        pytest.param(MODULES, id="all"),
        *(pytest.param([x], id=x, marks=pytest.mark.proof) for x in MODULES),
    ],
)
def test_no_link_is_dead_and_the_main_job_passes(
    new_client: NewClient,
    staff: main_job.Staff,
    phones: Phones,
    things: dict[str, str],
    off: list[str],
) -> None:
    administrator, firm = staff("administrator"), new_client()
    firm.log_in(*FIRM_ADMIN)
    refusal = administrator.request("PUT", SWITCH, json={"off": MODULES}).json()
    assert [each["code"] for each in refusal["errors"]] == ["incidents_open", "orders_open"]
    firm.post(f"/orders/{things['order']}/actions/cancel")
    incident = f"/operator/incidents/{things['incident']}/actions"
    staff("duty").post(f"{incident}/ack")
    staff("duty").post(f"{incident}/resolve", {"note": "Reparert"})
    stored = firm.get("/news"), firm.get("/seminars")
    administrator.request_json("PUT", SWITCH, json={"off": off})
    try:
        main_job.test_firm_registers_applies_answers_and_gets_its_decision(
            new_client, staff, phones
        )
        users = [(firm, (*walk.FIRM, "/saker/{built}")), (new_client(), walk.STRANGER)]
        users += [(staff(task), ("/start", *paths)) for task, paths in STAFF_PAGES.items()]
        tried: dict[str, dict[str, int]] = {"contractor": {}, "operator": {}}
        dead = [
            link
            for user, paths in users
            for link in crawl(user, [x.format(**things) for x in paths], tried[user.portal])
        ]
        assert not dead, "\n".join(dead)
        served = {path for each in tried.values() for path, status in each.items() if status < 400}
        assert {module for module, path in FIRST_PAGES.items() if path not in served} == {*off}
    finally:
        administrator.request_json("PUT", SWITCH, json={"off": []})
    assert (firm.get("/news"), firm.get("/seminars")) == stored
