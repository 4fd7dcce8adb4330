"""A finished meter swap closes on acceptance, and its copy asks only for what is new."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import the_letter
from tests.journeys.visitor import Visitor
from tests.storage.cases.meter_forms import day, swap
from tests.storage.journeys.test_bulk_actions_api import bulk
from tests.support import seeded
from tests.support.waiting import until


def test_finished_swap_closes_and_its_copy_questions_the_same_meter(
    new_client: NewWindow, testbed: Description, phones: Phones
) -> None:
    old, new = f"1{seeded.digits(9)}", f"2{seeded.digits(9)}"
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as caseworker:
        firm.log_in(*FIRM_ADMIN)
        caseworker.log_in(*STAFF["caseworker"])
        case = sent_in(firm, "VMAL", **swap(old, new, photos=["måler.jpg"]))
        case_id = case["case_id"]
        assert bulk(caseworker, "accept", [case]) == ["done"]
        until(lambda: the_letter(firm, case_id, "acceptance"), what="the letter")
        assert firm.get(f"/cases/{case_id}")["status"] == "closed"
        copy = firm.post("/cases", {"type": "VMAL", "copy_of": case_id})
    mail = phones.next_to(FIRM_ADMIN[0], set(), holding=f"til etterretning: sak {case['number']}")
    assert "Dette gjenstår: Måleren leveres tilbake" in mail["body"]
    assert "før dere starter" not in mail["body"]

    window = new_client()
    page = window.page
    window.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    expect(page.locator("main")).not_to_contain_text("før dere starter")

    window.open(f"/saker/{copy['case_id']}/skjema/work")
    expect(page.locator("[name=old_meter_number]")).to_be_empty()
    page.fill("[name=old_meter_number]", old)
    page.fill("[name=old_meter_reading]", "5")
    page.fill("[name=handed_out_on]", day(-1))
    page.click("[name=go][value=next]")
    expect(page.locator("#sjekk")).to_contain_text(case["number"])
    page.click("[name=go][value=next]")
    page.wait_for_url("**/skjema/parties")
    window.settle()

    expect(page.locator("[name=qualification]")).to_be_checked()
    page.check("[name=owner_kind][value=business]")
    page.fill("[name=owner_orgnr]", "312 124 718")
    expect(page.locator("[name=owner_name]")).to_have_value("Gravlund og Sønner Entreprenør AS")
