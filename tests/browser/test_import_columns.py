"""Change an import's column mapping without JavaScript and without choosing the file again."""

from __future__ import annotations

from datetime import date
from typing import Any

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow, Window
from tests.journeys.conftest import STAFF
from tests.support import seeded
from tests.support.workbooks import workbook


def upload(new_client: NewWindow, address: str, rows: list[list[Any]], button: str) -> Window:
    window = new_client("operator", java_script_enabled=False)
    window.log_in(*STAFF["administrator"], at=address)
    content = workbook({"Les meg": [["Se neste ark"]], "Liste": [["Eksport 2026"], [], *rows]})
    file = {"name": "liste.xlsx", "mimeType": "application/octet-stream", "buffer": content}
    window.page.set_input_files("[name=file]", file)  # type: ignore[arg-type]  # an in-memory file
    window.press(button)
    return window


def test_a_missing_column_is_named_and_chosen(new_client: NewWindow) -> None:
    email = f"{seeded.word(12)}@firma.example"
    rows: list[list[Any]] = [
        ["E-post", "Ansatt", "Orgnr", "Rolle"],
        [email, "Pål Grøft", 311153056, "leser"],
    ]
    window = upload(new_client, "/brukere/import", rows, "Prøv uten å lagre")
    page = window.page
    expect(page.locator(".summary")).to_contain_text("ingen kolonne for: Navn.")
    page.get_by_label("Navn").select_option(label="2. Ansatt (Pål Grøft)")
    window.press("Prøv med disse valgene")
    expect(page.locator("tbody tr")).to_contain_text(["Ny bruker"])
    window.press("Gjennomfør importen")
    expect(page.locator("main")).to_contain_text("Importen er gjennomført.")
    expect(page.locator("tbody")).to_contain_text(email)


def test_another_column_for_the_case_number_replaces_the_staged_rows(new_client: NewWindow) -> None:
    wrong, right = seeded.word(12), seeded.word(12)
    rows: list[list[Any]] = [
        ["Saksnr", "Journalnr", "Sakstype", "Status", "Mottatt", "Orgnr"],
        [wrong, right, "RORM", "Avsluttet", date(2024, 3, 1), 311153056],
    ]
    window = upload(new_client, "/import", rows, "Les filen")
    page = window.page
    expect(page.locator("main")).to_contain_text("Leses ikke: Journalnr")
    page.get_by_label("Saksnummer").select_option("2")
    window.press("Les på nytt med disse valgene")
    expect(page.locator("main")).to_contain_text("Leses ikke: Saksnr")
    window.open(f"/import/rader?q={wrong}")
    expect(page.locator("main")).to_contain_text("Ingen rader")
    window.open(f"/import/rader?q={right}")
    expect(page.locator("main")).to_contain_text("Linje 4")
    window.open("/import")
    page.locator("summary", has_text="Forkast radene").click()
    window.press("Forkast radene")
