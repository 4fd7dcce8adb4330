"""Duty officers view the roster, swap shifts and add substitutes, also without JavaScript."""

from __future__ import annotations

from datetime import timedelta

from playwright.sync_api import expect

from services.chassis import clock
from services.chassis.clock import OSLO
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF

BACKUP = ("bakvakt@vann.example", "+4799900002")


def open_form(window: Window, text: str) -> None:
    """Expand one of the page's collapsed forms."""
    window.page.locator("summary", has_text=text).click()


def test_colleague_accepts_a_shift_swap(new_client: NewWindow) -> None:
    officer = new_client("operator", java_script_enabled=False, viewport=SIZES[0])
    officer.log_in(*STAFF["duty"], at="/hendelser")
    expect(officer.page.locator("dl[aria-label='Vakt nå']")).to_contain_text("Dagfinn Døgnvakt")
    officer.open("/")
    expect(officer.page.locator(".watch")).to_contain_text("Neste: Vigdis Vakt")
    officer.page.click(".watch a")
    open_form(officer, "Be noen ta vakten din")
    officer.page.select_option("[name=colleague]", label="Birgit Bakvakt")
    officer.page.click("form[action='/vaktplan/bytte'] [type=submit]")
    expect(officer.page.locator(".note", has_text="Du har spurt Birgit Bakvakt")).to_be_visible()

    colleague = new_client("operator", viewport=SIZES[1])
    colleague.log_in(*BACKUP, at="/vaktplan")
    colleague.press("Ja, jeg tar den")
    first = colleague.page.locator("section[aria-labelledby=first]")
    expect(first.locator("li").nth(1)).to_contain_text("Birgit Bakvakt")
    expect(colleague.page.locator(".note", has_text="Dette må ordnes")).to_contain_text(
        "Birgit Bakvakt har to vakter samtidig"
    )


def test_substitute_is_added_and_an_invalid_time_is_rejected(new_client: NewWindow) -> None:
    officer = new_client("operator", viewport=SIZES[0])
    officer.log_in(*STAFF["duty"], at="/vaktplan")
    open_form(officer, "Sett inn vikar")
    form = officer.page.locator("form[action='/vaktplan/vikar']")
    begins = clock.now().astimezone(OSLO) + timedelta(days=40)
    form.locator("[name=override_line]").select_option("leader")
    form.locator("[name=starts_at]").fill(f"{begins:%Y-%m-%dT%H:%M}")
    form.locator("[name=ends_at]").fill(f"{begins - timedelta(hours=1):%Y-%m-%dT%H:%M}")
    form.locator("[type=submit]").click()
    expect(officer.page.locator(".summary")).to_contain_text("slutten må komme etter starten")
    expect(form.locator("[name=override_line]")).to_have_value("leader")
    form.locator("[name=ends_at]").fill(f"{begins + timedelta(hours=8):%Y-%m-%dT%H:%M}")
    form.locator("[type=submit]").click()
    expect(officer.page.locator("#leader")).to_be_visible()
    open_form(officer, "Sett inn vikar")
    substitute = officer.page.locator("li", has_text="Vaktleder").locator("form [type=submit]")
    substitute.click()
    expect(substitute).to_have_count(0)


def test_roster_pages_fit_and_pass_axe(new_client: NewWindow) -> None:
    officer = new_client("operator", viewport=SIZES[0])
    officer.log_in(*STAFF["duty"])
    for path in ("/vaktplan", "/vaktplan/varsling"):
        officer.open(path)
        for fold in officer.page.locator("details.more > summary").all():
            fold.click()
        look(officer.page, path.strip("/").replace("/", "-"))
    officer.open("/vaktplan/varsling")
    critical = officer.page.locator("#plan-1")
    critical.locator("[name=minutes-0]").fill("3")
    critical.locator("[name=calls-0]").select_option("no")
    critical.locator("[type=submit]").click()
    expect(officer.page.locator(".summary")).to_contain_text(
        "Ved kritiske hendelser må vi alltid ringe"
    )
    expect(critical.locator("[name=minutes-0]")).to_have_value("3")
