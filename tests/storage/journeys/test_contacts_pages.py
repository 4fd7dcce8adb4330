"""An editor changes contact points, and the pages that use them show the change."""

from __future__ import annotations

from tests.journeys.conftest import FIRM_ADMIN

INVOICE = "/kontaktpunkter/invoice"
ITEM = "li.item:-soup-contains('Faktura og gebyr')"
NAME = "Gebyrkontoret i rådhuset"


def write(tab, address=INVOICE, **fields):
    form = f"form[action='{address}']"
    for name, text in fields.items():
        tab.fill(name, text, form)
    return tab.press(within=form)


def test_an_editor_changes_a_number_and_everybody_reads_it(new_tab):
    outsider, firm = new_tab(None, "/kontakt"), new_tab(FIRM_ADMIN, "/foretaket")
    editor = new_tab("editor", "/kontaktpunkter")
    assert not editor.all("a[href='/kontaktpunkter/emergency']")
    editor.follow(within=f"a[href='{INVOICE}']")
    write(editor, name=NAME, phone="5550 002", email="")
    assert "Skriv et gyldig telefonnummer." in editor.text(".summary")
    assert editor.value("name") == NAME
    assert "telefonnummer eller en e-postadresse" in write(editor, phone="").text(".summary")
    assert NAME not in outsider.reload().text()

    assert NAME in write(editor, phone="55 50 00 24", hours="10-14").text(ITEM)
    assert NAME in outsider.reload().text()
    assert outsider.text("#invoice a[href='tel:+4755500024']") == "55 50 00 24"
    assert len(outsider.all("#emergency a")) == 1
    assert NAME in firm.reload().text()
    assert "10-14" in firm.text("[data-contact=invoice]")
    assert NAME in firm.text("footer")

    write(editor.open(INVOICE), phone="555", email="faktura@vann.example")
    assert "Skriv et gyldig telefonnummer." in editor.text(".summary")
    assert "55 50 00 24" in firm.reload().text()
    write(editor, phone="55 50 00 25")
    assert "55 50 00 25" in firm.reload().text()
    assert "faktura@vann.example" in firm.text("[data-contact=invoice]")

    editor.open(INVOICE).press(within="form[action$='/fjern']")
    assert "Ikke satt" in editor.text(ITEM)
    assert NAME not in outsider.reload().text()


def test_zone_and_duty_centre_numbers_can_be_changed(new_tab):
    zone, emergency = "/kontaktpunkter/soner/nord", "/kontaktpunkter/emergency"
    editor = write(new_tab("editor", zone), zone, phone="ring oss")
    assert "Skriv et gyldig telefonnummer." in editor.text(".summary")
    assert "55 50 00 11" in write(editor, zone, phone="55 50 00 11").text()

    duty = new_tab("duty", "/kontaktpunkter").follow(within=f"a[href='{emergency}']")
    assert not duty.all("form[action$='/fjern']")
    assert "nummer kan ikke fjernes" in write(duty, emergency, phone="").text(".summary")
    assert "12 34 56 78" in duty.text(".duty-line .number")
