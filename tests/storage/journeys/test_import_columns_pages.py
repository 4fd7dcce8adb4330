"""Change an import's column mapping without choosing the file again."""

from __future__ import annotations

from datetime import date

from tests.support.workbooks import workbook


def upload(tab, rows, button):
    content = workbook({"Les meg": [["Se neste ark"]], "Liste": [["Eksport 2026"], [], *rows]})
    tab.attach("file", "liste.xlsx", content)
    return tab.press(button)


def test_a_missing_column_is_named_and_chosen(new_tab):
    email = "paal@firma.example"
    rows = [["E-post", "Ansatt", "Orgnr", "Rolle"], [email, "Pål Grøft", 311153056, "leser"]]
    tab = upload(new_tab("administrator", "/brukere/import"), rows, "Prøv uten å lagre")
    assert "ingen kolonne for: Navn." in tab.text(".summary")
    tab.fill("Navn", "2. Ansatt (Pål Grøft)")
    assert "Ny bruker" in tab.press("Prøv med disse valgene").text("tbody tr")
    assert "Importen er gjennomført." in tab.press("Gjennomfør importen").text()
    assert email in tab.text("tbody")


def test_another_column_for_the_case_number_replaces_the_staged_rows(new_tab):
    rows = [
        ["Saksnr", "Journalnr", "Sakstype", "Status", "Mottatt", "Orgnr"],
        ["feilnummer", "rettnummer", "RORM", "Avsluttet", date(2024, 3, 1), 311153056],
    ]
    tab = upload(new_tab("administrator", "/import"), rows, "Les filen")
    assert "Leses ikke: Journalnr" in tab.text()
    tab.fill("Saksnummer", "2")
    assert "Leses ikke: Saksnr" in tab.press("Les på nytt med disse valgene").text()
    assert "Ingen rader" in tab.open("/import/rader?q=feilnummer").text()
    assert "Linje 4" in tab.open("/import/rader?q=rettnummer").text()
    tab.open("/import").press("Forkast radene")
    assert "Ingen rader" in tab.open("/import/rader?q=rettnummer").text()


def test_the_preview_asks_before_it_offers_the_import_and_remembers_the_answer(new_tab):
    rows = [["Målernr", "Adresse", "Adresse anlegg"], [72009001, "Eierveien 1", "Målerveien 9"]]
    tab = upload(new_tab("administrator", "/malere/import"), rows, "Prøv uten å lagre")
    assert "Hvilken kolonne skal leses som «Adresse»?" in tab.text()
    assert "Gjennomfør importen" not in tab.text()
    tab.check("column.address=3")
    tab.press("Bruk svarene").press("Gjennomfør importen")
    assert "Målerveien 9" in tab.open("/malere/72009001").text()

    again = upload(tab.open("/malere/import"), rows, "Prøv uten å lagre").text()
    assert ("Hvilken kolonne" in again, "Valgt ved forrige import." in again) == (False, True)


def test_the_preview_shows_the_roles_that_a_row_replaces(new_tab):
    def preview(role):
        rows = [
            ["E-post", "Navn", "Orgnr", "Rolle"],
            ["roller@firma.example", "Ro Lle", 311153056, role],
        ]
        return upload(new_tab("administrator", "/brukere/import"), rows, "Prøv uten å lagre")

    preview("leser").press("Gjennomfør importen")
    assert "Roller: Leser → " in preview("administrator").text("tbody tr")
