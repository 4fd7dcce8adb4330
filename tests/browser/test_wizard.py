"""The case form on a phone: the fixed main button, and many files at once."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import FilePayload, expect

from tests.browser import notice
from tests.browser.conftest import NewWindow
from tests.journeys.conftest import FIRM_ADMIN
from tests.support.waiting import until

IS_COVERED = """() => {
  const field = document.activeElement, bar = document.querySelector(".step-bar");
  return field.getBoundingClientRect().bottom > bar.getBoundingClientRect().top;
}"""


def test_main_button_is_on_screen_and_covers_no_focused_field(new_client: NewWindow) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    firm.open(f"/saker/{notice.begin(firm)}/skjema/work")
    button = page.get_by_role("button", name="Lagre og gå videre")
    expect(button).to_be_in_viewport(ratio=1)
    button.click()
    expect(page.locator(".summary")).to_be_focused()
    fields = 0
    while not page.locator(".step-bar :focus").count():
        assert not page.evaluate(IS_COVERED), page.locator(":focus").get_attribute("name")
        fields += page.locator(".fields :focus").count()
        page.keyboard.press("Tab")
    assert fields > 5
    page.set_viewport_size({"width": 320, "height": 256})  # 1280 x 1024 at 400 % zoom
    expect(page.locator(".step-bar")).to_have_css("position", "static")


def test_many_files_are_sorted_and_those_left_out_are_named(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    firm = new_client(viewport={"width": 390, "height": 844})
    firm.log_in(*FIRM_ADMIN)
    page = firm.page
    case_id = notice.begin(firm)
    firm.open(f"/saker/{case_id}/skjema/attachments")
    content = inputs["situasjonsplan.pdf"].read_bytes()
    names = ("Maalsatt_skisse-v2.pdf", "1234 LEDNINGSKART.pdf", "scan.pdf", "for mye.pdf")
    files = [FilePayload(name=name, mimeType="application/pdf", buffer=content) for name in names]
    page.get_by_label("Velg alle filene").set_input_files(files)
    guesses = page.locator("[data-sorter] option:checked")
    expect(guesses).to_contain_text(["skisse", "Ledningskart", "Andre vedlegg", "Andre vedlegg"])
    page.locator('[data-kind="ANNET"]').evaluate("box => { box.dataset.most = 1; }")
    firm.press("Til oppsummering")
    expect(page.locator("[data-sorter] .file")).to_contain_text(["Ikke tatt med"])
    draft = f"{firm.url}/api/v1/cases/{case_id}"
    fields = ("sketch", "pipe_map", "other_attachments")
    until(
        lambda: all(map(page.request.get(draft).json()["values"].get, fields)),
        what="three files saved",
    )
    firm.open(f"/saker/{case_id}/oppsummering")
    expect(page.locator("[data-left-out] li")).to_have_text(["for mye.pdf"])
    firm.press("De skal ikke være med")
    expect(page.locator("[data-left-out]")).to_be_hidden()
