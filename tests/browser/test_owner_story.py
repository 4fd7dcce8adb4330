"""On phones: a leak leads to a repair order, the owner confirms, and the repair closes it."""

from __future__ import annotations

import re
from contextlib import contextmanager
from datetime import timedelta
from urllib.parse import urljoin, urlsplit

import pytest
from playwright.sync_api import expect

from services.chassis import clock
from tests.browser.maps import look
from tests.browser.test_axe import reported
from tests.journeys.cases import complete_draft
from tests.journeys.conftest import FIRM_ADMIN, STAFF, NewFirm
from tests.journeys.visitor import Visitor

PHONE = {"width": 390, "height": 844}


@pytest.fixture
def firm(testbed):
    """A firm's API session, while the utility asks owners to confirm repairs."""
    with Visitor(testbed) as firm, Visitor(testbed, "operator") as administrator:
        firm.log_in(*FIRM_ADMIN)
        administrator.log_in(*STAFF["administrator"])
        administrator.request_json("PATCH", "/operator/rules", json={"owner_confirms": ["PALEGG"]})
        yield firm
        administrator.request_json("PATCH", "/operator/rules", json={"owner_confirms": []})


def staff_window(new_client, role, path):
    window = new_client("operator", viewport=PHONE)
    window.log_in(*STAFF[role], at=path)
    return window


def send(window, button, **fields):
    for name, value in fields.items():
        window.page.fill(f"main [name={name}] >> visible=true", value)
    with window.page.expect_navigation():
        window.press(button)


def test_a_leak_is_ordered_repaired_and_the_repair_closes_the_order(new_client, firm, phones):
    mobile, owner = NewFirm.made_up().mobile, new_client(viewport=PHONE).page

    @contextmanager
    def sms_to_owner(expected):
        seen = phones.ids(mobile)
        yield
        owner.goto(re.search(r"http\S+/eier/\w+", str(phones.next_to(mobile, seen)))[0])
        expect(owner.locator("main")).to_contain_text(expected)
        look(owner, f"owner-{len(seen)}")

    duty = staff_window(new_client, "duty", f"/hendelser/{reported(firm)['reference']}")
    duty.page.get_by_role("link", name="Varsle om pålegg").click()
    with sms_to_owner("Stikkledningen lekker"):
        send(
            duty,
            "Gi forhåndsvarsel",
            description="Stikkledningen lekker",
            name="Pia Eier",
            postal_address="Postboks 7, 5001 Fjordby",
            mobile=mobile,
        )

    approver = staff_window(new_client, "approver", urlsplit(duty.page.url).path)
    approver.press("Skriv pålegget")
    repair_by = str(clock.today() + timedelta(weeks=4))
    send(approver, "Gi pålegg", legal_basis="Abonnementsvilkårene", repair_by=repair_by)
    approver.page.get_by_label("Ja, fortsett likevel").check()
    look(approver.page, "owner-order")
    with sms_to_owner("Du kan klage innen 3 uker"):
        send(approver, "Gi pålegg")
    order_link, number = owner.url, re.search(r"VA-\d+-\d+", owner.inner_text("main"))[0]

    plumber = new_client(viewport=PHONE)
    plumber.log_in(*FIRM_ADMIN, at="/palegg")
    send(plumber, "Vis pålegget", number=number, address="eksempelvn 14")
    expect(plumber.page.locator("main")).to_contain_text("Stikkledningen lekker")
    look(plumber.page, "order-look-up")
    send(plumber, "Meld utført arbeid")
    started = firm.get(f"/cases/{re.search(r'/saker/([^/]+)', plumber.page.url)[1]}")["values"]
    known = {name: started[name] for name in ("order_number", "order_kind", "properties")}
    case_id = complete_draft(firm, "PALEGG", **known, owner_mobile=mobile, owner_email=None)
    plumber.page.goto(urljoin(plumber.page.url, f"/saker/{case_id}/oppsummering"))
    expect(plumber.page.locator("main")).to_contain_text(f"er pålegget {number} oppfylt")
    with sms_to_owner("Bekreft hvis du er eier"):  # the first tap opens the link
        send(plumber, "Send inn")
    look(plumber.page, "owner-receipt")
    owner.get_by_role("button", name="Ja, jeg bekrefter").click()
    expect(owner.locator("main")).to_contain_text("du har bekreftet")

    caseworker = staff_window(new_client, "caseworker", f"/saker/{case_id}")
    expect(caseworker.page.locator("#eier")).to_have_text("Eieren har bekreftet")
    look(caseworker.page, "order-notice")
    with caseworker.page.expect_navigation():
        caseworker.page.click("[data-main-action]")
    owner.goto(order_link)
    expect(owner.locator("main")).to_contain_text("Pålegget er oppfylt")
