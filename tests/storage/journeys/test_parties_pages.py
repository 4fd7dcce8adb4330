"""Inviting firms to a case, and transferring it."""

from __future__ import annotations

from tests.journeys.accounts import approved_rival
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN

TRANSFER = "form[action$='/bytt-foretak']"


def test_a_firm_is_invited_joins_and_takes_the_case_over(new_tab, testbed, phones):
    rival, case = approved_rival(testbed, phones), f"/saker/{received(testbed, 'RORM')}"

    firm = new_tab(FIRM_ADMIN, f"{case}?utvid=1")
    firm.fill("orgnr", "123456789")
    assert firm.press("Send invitasjon").all(".summary")
    firm.fill("orgnr", rival.orgnr)
    firm.check("role=UTF")
    assert "Venter på svar" in firm.press("Send invitasjon").text("#foretak")

    other = new_tab((rival.email, rival.mobile), "/saker/invitasjoner")
    other.press("Bli med på saken", "li.item:-soup-contains('Rørleggermelding')")
    for path in ("/saker", "/saker?vis=hos-oss"):
        assert len(other.open(path).all(f'#saksliste a[href="{case}"]')) == 1
    assert "Utførende (UTF)" in other.open(case).text()

    caseworker = new_tab("caseworker", f"{case}?utvid=1")
    caseworker.fill("orgnr", rival.orgnr, TRANSFER)
    caseworker.fill("transfer_reason", "Firmaet har overtatt jobben")
    assert "Begge foretakene" in caseworker.press("Bytt foretak", TRANSFER).text(".summary")
    caseworker.fill("former_by", "Ada Rørvik")
    caseworker.fill("new_by", "Eva Entreprenør")
    caseworker.press("Bytt foretak", TRANSFER)
    assert "flyttet til et annet foretak" in caseworker.text("#tidslinje")

    assert "Slik så saken ut for dere" in firm.open(case).text()
    assert "Kontaktperson" in other.open(case).press("Bli kontaktperson").text("#foretak")
    other.open("/saker/invitasjoner")
