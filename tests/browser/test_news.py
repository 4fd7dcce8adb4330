"""An editor writes a news article in the rich text editor, with pictures and attachments."""

from __future__ import annotations

import base64
import re
from pathlib import Path

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import STAFF
from tests.support import seeded

PHOTO, PAPER = "grøft med posisjon.jpg", "fdv oljeutskiller.pdf"
SEEN = "[...document.querySelectorAll('article img')].filter((img) => img.naturalWidth).length"
TABLE = (
    "<table><tr><td><p>Sone</p></td><td><p>Telefon</p></td></tr>"
    "<tr><td><p>Nord</p></td><td><p>55 50 00 11</p></td></tr></table>"
)
PASTE = """(text, html) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/html", html);
    const pasted = { clipboardData, bubbles: true, cancelable: true };
    text.dispatchEvent(new ClipboardEvent("paste", pasted));
}"""
DROP = """(text, content) => {
    const dataTransfer = new DataTransfer();
    const bytes = Uint8Array.from(atob(content), (character) => character.charCodeAt(0));
    dataTransfer.items.add(new File([bytes], "bilde.jpg", { type: "image/jpeg" }));
    text.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}"""
RECEIVERS = re.compile(r"abonnenter og [1-9]\d* foretak")


def write(editor: Window, title: str) -> None:
    """Write a draft with pasted table rows, and a heading and list made with the toolbar."""
    page = editor.page
    editor.open("/nyheter/ny")
    page.fill('[name="title.nb"]', title)
    page.fill('[name="lead.nb"]', "Takk for oppmøtet.")
    text, tools = page.get_by_role("textbox", name="Tekst"), page.get_by_role("toolbar").first
    text.first.click()
    text.first.evaluate(PASTE, TABLE)
    expect(text.first.locator("p").last).to_have_text("Nord – 55 50 00 11")
    page.keyboard.press("Enter")
    tools.get_by_text("Overskrift", exact=True).click()
    page.keyboard.type("Neste gang")
    page.keyboard.press("Enter")
    tools.get_by_role("button", name="Punktliste").click()
    page.keyboard.type("Ta med kart")
    expect(text.first.locator("h2")).to_have_text("Neste gang")
    expect(text.first.locator("li")).to_have_text("Ta med kart")
    editor.press("Lagre")
    expect(page.locator("h1")).to_contain_text(title)


def add_files(editor: Window, inputs: dict[str, Path]) -> None:
    """Add a picture, which is rejected without a description, and an attachment."""
    page = editor.page
    editor.press("Legg til bilde")
    page.set_input_files("[name=file]", inputs[PHOTO])
    editor.press("Legg til bilde")
    expect(page.locator(".summary li")).to_have_count(3)
    look(page, "news-picture-1280")
    words = {"alt.nb": "To rør i en grøft", "caption.nb": "Grøfta vi så på", "credit": "Ravn"}
    page.set_input_files("[name=file]", inputs[PHOTO])
    for name, text in words.items():
        page.fill(f'[name="{name}"]', text)
    editor.press("Legg til bilde")
    editor.press("Legg til vedlegg")
    page.set_input_files("[name=file]", inputs[PAPER])
    page.fill('[name="caption.nb"]', "Programmet")
    editor.press("Legg til vedlegg")
    expect(page.locator("#filer img")).to_have_count(1)


def leave_texts(editor: Window) -> None:
    """Leave unsent text in another picture's form; it must not appear in other forms."""
    desk = editor.page.url
    editor.press("Legg til bilde")
    editor.page.fill('[name="caption.nb"]', "Grøfta fra baksiden")
    editor.page.goto(desk)


def place_picture(editor: Window) -> None:
    """Insert the picture into the text after the list."""
    page = editor.page
    page.reload()
    text = page.get_by_role("textbox", name="Tekst").first
    text.locator("li").click()
    for key in ("End", "Enter", "Enter"):
        page.keyboard.press(key)
    page.get_by_role("toolbar").first.get_by_role("button", name="Bilde").click()
    page.locator("[data-pictures]:visible [data-picture]").click()
    expect(text.get_by_alt_text("To rør i en grøft")).to_be_visible()


def test_picture_is_dropped_into_an_unsaved_article(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    editor = new_client("operator", viewport=SIZES[1])
    editor.log_in(*STAFF["editor"], at="/nyheter/ny")
    page = editor.page
    text = page.get_by_role("textbox", name="Tekst", exact=True).first
    text.evaluate(DROP, base64.b64encode(inputs[PHOTO].read_bytes()).decode())
    panel = page.locator("[data-pictures]:visible")
    for label, words in (
        ("Alternativ tekst", "To rør"),
        ("Bildetekst", "Grøfta"),
        ("Foto", "Ravn"),
    ):
        panel.get_by_label(label, exact=True).fill(words)
    editor.press("Sett inn bildet")
    expect(text.get_by_alt_text("To rør")).to_be_visible()
    page.reload()
    page.fill('[name="title.nb"]', f"Grøft {seeded.word(6)}")
    page.fill('[name="lead.nb"]', "Fra befaringen.")
    editor.press("Lagre")
    expect(page.locator("#filer")).to_contain_text("Grøfta")


def test_news_article_is_written_in_the_rich_text_editor(
    new_client: NewWindow, inputs: dict[str, Path]
) -> None:
    editor, reader = new_client("operator", viewport=SIZES[1]), new_client(viewport=SIZES[0])
    editor.log_in(*STAFF["editor"])
    page, title = editor.page, f"📢 Fagdag {seeded.word(6)}"
    write(editor, title)
    add_files(editor, inputs)
    leave_texts(editor)
    place_picture(editor)
    editor.press("Forhåndsvis")
    expect(page.locator("#forhandsvisning figcaption")).to_have_text("Grøfta vi så på. Foto: Ravn")
    look(page, "news-desk-1280")
    editor.press("Publiser …")
    expect(page.locator(".typed")).to_have_count(0)
    page.get_by_label("Rørlegger").check()
    editor.press("Vis antallet mottakere")
    expect(page.locator("#mottakere")).to_contain_text(RECEIVERS)
    look(page, "news-publish-1280")
    editor.press("Publiser")

    reader.open("/nyheter")
    reader.page.get_by_text(title).click()
    article = reader.page.locator("article")
    expect(article.locator("h1 [aria-hidden]")).to_have_text("📢")
    expect(article.locator("img")).to_have_count(1)
    reader.page.wait_for_function(f"{SEEN} === 1")
    look(reader.page, "news-post-390")
    with reader.page.expect_download() as paper:
        article.get_by_role("link", name="Programmet").click()
    assert paper.value.suggested_filename == PAPER

    editor.open(reader.page.url.removeprefix(reader.url))
    page.fill('[name="correction.nb"]', "Det var to rør, ikke tre.")
    editor.press("Lagre")
    reader.page.reload()
    expect(article.locator(".note")).to_contain_text("Det var to rør, ikke tre.")
