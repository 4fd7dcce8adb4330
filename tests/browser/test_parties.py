"""Inviting firms to a case and transferring it, in the browser."""

from __future__ import annotations

from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF, NewFirm
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import approve, register
from tests.journeys.visitor import Visitor


def approved_rival(testbed: Description, phones: Phones) -> NewFirm:
    """Register and approve another plumbing firm."""
    firm = NewFirm.made_up()
    with Visitor(testbed) as outsider, Visitor(testbed, "operator") as registrar:
        register(outsider, firm, phones)
        registrar.log_in(*STAFF["registrar"])
        approve(registrar, firm)
    return firm


def test_a_firm_is_invited_joins_and_takes_the_case_over(
    new_client: NewWindow, testbed: Description, phones: Phones
) -> None:
    rival = approved_rival(testbed, phones)
    firm = new_client(viewport={"width": 390, "height": 844})
    case_id = received(testbed, "RORM")
    other = new_client(java_script_enabled=False)
    firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
    firm.unfold("Foretak på saken")
    firm.press("Inviter et foretak")
    firm.page.fill("[name=orgnr]", "123456789")
    firm.press("Send invitasjon")
    expect(firm.page.locator(".summary")).to_be_visible()
    firm.page.fill("[name=orgnr]", rival.orgnr)
    firm.page.check('[name="role"][value="UTF"]')
    firm.press("Send invitasjon")
    expect(firm.page.locator("#foretak")).to_contain_text("Venter på svar")

    other.log_in(rival.email, rival.mobile, at="/saker/invitasjoner")
    other.page.locator("li.item", has_text="Rørleggermelding").first.get_by_role(
        "button", name="Bli med på saken"
    ).click()
    for path in ("/saker", "/saker?vis=hos-oss"):
        other.open(path)
        expect(other.page.locator(f'#saksliste a[href="/saker/{case_id}"]')).to_have_count(1)
    other.open(f"/saker/{case_id}")
    expect(other.page.locator("main")).to_contain_text("Utførende (UTF)")

    caseworker = new_client("operator")
    caseworker.log_in(*STAFF["caseworker"], at=f"/saker/{case_id}")
    caseworker.press("Bytt foretak")
    caseworker.page.fill("[name=orgnr]", rival.orgnr)
    caseworker.page.fill("[name=transfer_reason]", "Firmaet har overtatt jobben")
    form = caseworker.page.locator('form[action$="/bytt-foretak"]')
    form.get_by_role("button", name="Bytt foretak").click()
    expect(caseworker.page.locator(".summary")).to_contain_text("Begge foretakene")
    caseworker.page.fill("[name=former_by]", "Ada Rørvik")
    caseworker.page.fill("[name=new_by]", "Eva Entreprenør")
    form.get_by_role("button", name="Bytt foretak").click()
    expect(caseworker.page.locator("#tidslinje")).to_contain_text("flyttet til et annet foretak")

    firm.open(f"/saker/{case_id}")
    expect(firm.page.locator("main")).to_contain_text("Slik så saken ut for dere")
    other.open(f"/saker/{case_id}")
    other.page.get_by_role("button", name="Bli kontaktperson").click()
    expect(other.page.locator("#foretak")).to_contain_text("Kontaktperson")
    caseworker.open("/oppsett")
    other.open("/saker/invitasjoner")
