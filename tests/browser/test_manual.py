"""Searching the manual, and adding a missing answer."""

from __future__ import annotations

import re

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF
from tests.support import seeded

WRITING = ".ProseMirror"
FIRST_HIT = "#treff + ul a >> nth=0"


def test_manual_search_finds_an_answer_or_an_editor_adds_one(new_client: NewWindow) -> None:
    reader, editor = new_client(viewport=SIZES[0]), new_client("operator", viewport=SIZES[1])
    page, word = reader.page, f"gebyr{seeded.word(6)}"
    reader.open("/hjelp")
    page.fill("[name=q]", "hvordan bestiller jeg vannstenging")
    page.keyboard.press("Enter")
    expect(page.locator(FIRST_HIT)).to_have_text("Steng eller åpne vannet")
    look(page, "manual-hits-390")
    page.locator(FIRST_HIT).click()
    expect(page).to_have_url(re.compile("/hjelp/bestille#steng-eller-apne-vannet$"))
    expect(page.locator("h2#steng-eller-apne-vannet")).to_be_in_viewport()
    reader.open(f"/hjelp?q={word}")
    expect(page.locator("main")).to_contain_text(f"Vi fant ikke noe om «{word}»")

    editor.log_in(*STAFF["editor"], at="/hjelpesider")
    look(editor.page, "manual-desk-1280")
    editor.page.get_by_role("link", name=f"Skriv et svar {word}").click()
    editor.page.locator(WRITING).first.click()
    editor.page.keyboard.type("Det koster ingenting.")
    look(editor.page, "manual-chapter-1280")
    editor.press("Lagre for alle")
    expect(editor.page.locator("h1")).to_have_text(word.capitalize())
    reader.open(f"/hjelp?q={word}")
    expect(page.locator(FIRST_HIT)).to_have_text(word.capitalize())
    page.locator(FIRST_HIT).click()
    expect(page.locator("article")).to_contain_text("Det koster ingenting.")

    editor.open("/hjelpesider/nedetid")
    expect(editor.page.locator(WRITING).first).to_contain_text("Nedetid")
    editor.open(f"/hjelpesider/{word}")
    editor.page.get_by_text("Fjern siden").click()
    editor.press("Ja, gjør det")
    reader.open("/hjelp")
    expect(page.locator("main")).not_to_contain_text(word.capitalize())
    with page.expect_download() as download:
        page.get_by_role("link", name="Last ned som PDF").click()
    assert download.value.suggested_filename == "Hjelp til Entreprenørportalen.pdf"
    assert download.value.path().read_bytes().startswith(b"%PDF")
