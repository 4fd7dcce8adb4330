"""An archivist registers and answers an access request."""

from __future__ import annotations

from pathlib import Path
from zipfile import ZipFile

from playwright.sync_api import Locator, Page, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import look
from tests.browser.test_internal_documents import PHONE, put_in
from tests.journeys.cases import received
from tests.journeys.conftest import STAFF
from tests.support.waiting import until

DESK = {"width": 1280, "height": 900}
OPEN, TO_REDACT, INTERNAL = "Befaringsrapport", "Klage fra Kvikksølvsen", "Notat om Kvikksølvsen"


def check(page: Page, name: str) -> None:
    """Check the page's accessibility at a phone's width."""
    page.set_viewport_size(PHONE)
    look(page, f"innsyn-{name}")


def card(page: Page, title: str) -> Locator:
    return page.locator(".access-decision", has=page.get_by_role("heading", name=title))


def test_archivist_releases_redacts_and_withholds(
    new_client: NewWindow, testbed: Description, inputs: dict[str, Path]
) -> None:
    case_id = received(testbed, "RORM")
    desk = new_client("operator", viewport=DESK)
    desk.log_in(*STAFF["archivist"])
    page = desk.page
    for journal_type, title in (("U", OPEN), ("I", TO_REDACT), ("X", INTERNAL)):
        put_in(desk, case_id, journal_type, title, inputs["situasjonsplan.pdf"])
        row = page.locator("#dokumenter li", has_text=title)
        expect(row.locator("a[data-see]")).to_be_visible()

    desk.press("Fordeling, foretak og innsyn")
    page.get_by_role("link", name="Nytt innsynskrav").click()
    page.get_by_label("Hva kravet gjelder").fill("Klagen på grøften i Eksempelveien")
    page.get_by_label("Svaret sendes til").fill("tips@avis.example")
    check(page, "nytt")
    desk.press("Registrer kravet")
    for title in (OPEN, TO_REDACT, INTERNAL):
        page.get_by_label(title).check()
    check(page, "velg")
    desk.press("Legg til valgte")

    desk.press("Gi innsyn i resten")
    expect(card(page, OPEN).get_by_label("Fullt innsyn")).to_be_checked()
    expect(card(page, INTERNAL).get_by_label("Fullt innsyn")).not_to_be_checked()
    card(page, INTERNAL).get_by_label("Unntatt").check()
    card(page, TO_REDACT).get_by_label("Sladdet utgave").check()
    card(page, TO_REDACT).get_by_label("Hjemmel").select_option("PERSONLIGE_FORHOLD")
    card(page, TO_REDACT).get_by_label("Offentlig tittel").fill("Klage fra nabo")
    desk.press("Sladd dokumentet")
    expect(card(page, INTERNAL)).to_contain_text("Velg hjemmel for det som sladdes eller unntas")
    check(page, "avgjor")
    card(page, INTERNAL).get_by_label("Hjemmel").select_option("ORGANINTERNT")
    desk.press("Sladd dokumentet")
    page.get_by_label("Fjern hele siden").first.check()
    desk.press("Lagre sladdet utgave")
    expect(card(page, TO_REDACT)).to_contain_text("Tittel i svaret: Klage fra nabo")

    desk.press("Lagre og se over svaret")

    def is_ready() -> bool:
        page.reload()
        return not page.get_by_text("Ikke klart", exact=True).count()

    until(is_ready, what="the inspection of the redacted copy")
    expect(page.locator("main")).not_to_contain_text("Kvikksølvsen")
    check(page, "svar")
    desk.press("Fullfør svaret")
    with page.expect_download() as download:
        page.get_by_role("link", name="Last ned brev og dokumenter").click()
    with ZipFile(download.value.path()) as packed:
        letter, released, redacted = packed.namelist()
        assert packed.read(released) == inputs["situasjonsplan.pdf"].read_bytes()
        assert packed.read(redacted) != packed.read(released)
    assert letter.startswith("Svar på innsynskrav INN-")
    assert redacted.endswith(" (sladdet) Klage fra nabo.pdf")
    check(page, "besvart")

    desk.open("/innsyn?vis=besvarte")
    expect(page.locator("main .list li").first).to_contain_text("Besvart av Arild Arkivar")
    check(page, "liste")
