"""Importing a utility's existing firms from a file, and correcting them afterwards."""

from __future__ import annotations

import base64
from itertools import count, islice

from stdnum.no import orgnr as register

from services.chassis.messages import Overtaken, RoleMissing
from services.identity.contract.errors import FirmElsewhere, StepUpNeeded
from services.identity.contract.operations.firm_import import ImportFirms
from services.identity.contract.operations.firms import CorrectFirm, GetFirm, ListFirms
from tests.storage.identity.driver import ORGNR, OTHER_ORGNR, TRAINING, Driver

HEADER = "Org.nr;Navn;Kommune;Telefon;E-post;Fagområder"
MUFFE = f"{ORGNR};Muffe og Kran AS;Bergen;55567815;post@muffe.example;rørlegger"
KUM = f"{OTHER_ORGNR};Kumlokket AS;Bergen;55 56 78 16;post@kum.example;Entreprenør+rørlegger"
WRONG = "123456785;Gråstein AS;Bergen;5;post;trylling"


def file(*lines: str, dry_run: bool = False) -> ImportFirms:
    content = base64.b64encode("\r\n".join((HEADER, *lines)).encode()).decode()
    return ImportFirms(content=content, dry_run=dry_run)


def test_firm_import_is_idempotent(driver: Driver) -> None:
    registrar = driver.stepped_up_registrar()
    tried = driver.request(file(MUFFE, KUM, WRONG, MUFFE, dry_run=True), registrar)
    assert [line.outcome for line in tried.lines] == ["new", "new", "refused", "refused"]
    assert {problem.field for problem in tried.lines[2].problems} == {"phone", "emails"}
    assert driver.request(ListFirms(), registrar).items == []

    assert driver.request(file(MUFFE, KUM), registrar).counts == {"new": 2}
    firms = driver.request(ListFirms(status="approved"), registrar).items
    assert [firm.professions for firm in firms if firm.orgnr == OTHER_ORGNR] == [
        ["entreprenor", "rorlegger"]
    ]
    again = driver.request(file(MUFFE.replace("Kran", "Krane"), KUM), registrar)
    assert again.counts == {"changed": 1, "unchanged": 1}
    assert [(x.field, x.after) for x in again.lines[0].changes] == [("name", again.lines[0].name)]
    assert len(driver.published("firm_approved")) == 2
    assert driver.recorded("firms_imported") == [{"new": 2}, {"changed": 1, "unchanged": 1}]
    assert isinstance(driver.refused(file(MUFFE), driver.registrar()), StepUpNeeded)
    caseworker = registrar.model_copy(update={"roles": frozenset({"caseworker"})})
    assert isinstance(driver.refused(file(MUFFE), caseworker), RoleMissing)


def test_two_hundred_firms_import_with_their_own_professions(driver: Driver) -> None:
    registrar, trades = driver.stepped_up_registrar(), ("entreprenør", "konsulent", "rørlegger")
    numbers = list(islice((str(n) for n in count(910_000_000) if register.is_valid(str(n))), 200))
    lines = [
        f"{number};Foretak {at} AS;Bergen;55567815;post@firma{at}.example;{trades[at % 3]}"
        for at, number in enumerate(numbers)
    ]
    assert driver.request(file(*lines), registrar).counts == {"new": 200}
    page = driver.request(ListFirms(status="approved", limit=100), registrar)
    rest = driver.request(
        ListFirms(status="approved", limit=100, cursor=page.next or ""), registrar
    )
    found = {firm.orgnr: firm.professions for firm in (*page.items, *rest.items)}
    assert set(found) == set(numbers)
    assert [found[number] for number in numbers[:3]] == [
        ["entreprenor"],
        ["konsulent"],
        ["rorlegger"],
    ]


def test_correction_of_name_or_number_is_published(driver: Driver) -> None:
    registrar, firm_id = driver.stepped_up_registrar(), driver.firm()
    seen = driver.request(GetFirm(firm_id=firm_id), registrar).edition
    requested = CorrectFirm(firm_id=firm_id, name="Muffe AS", orgnr="313264688", seen=seen)
    view = driver.request(requested, registrar)
    assert (view.name, view.orgnr) == ("Muffe AS", "313264688")
    assert driver.published("firm_changed")[-1]["orgnr"] == "313264688"
    [entry] = driver.recorded("firm_corrected")
    assert entry["before"] == ["Muffe og Kran AS", ORGNR]
    late = CorrectFirm(firm_id=firm_id, name="Kran AS", orgnr=ORGNR, seen=seen)
    assert isinstance(driver.refused(late, registrar), Overtaken)
    assert isinstance(driver.refused(requested, driver.registrar()), StepUpNeeded)


def test_number_cannot_be_corrected_if_taken_or_used_at_another_utility(driver: Driver) -> None:
    registrar, firm_id = driver.stepped_up_registrar(), driver.firm()
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    taken = CorrectFirm(firm_id=firm_id, name="Muffe AS", orgnr=OTHER_ORGNR)
    assert [each.code for each in driver.refused(taken, registrar).errors] == ["of_another_firm"]
    driver.firm(utility=TRAINING)
    shared = CorrectFirm(firm_id=firm_id, name="Muffe AS", orgnr="313264688")
    assert isinstance(driver.refused(shared, registrar), FirmElsewhere)
    nobody = registrar.model_copy(update={"roles": frozenset({"caseworker"})})
    assert isinstance(driver.refused(taken, nobody), RoleMissing)


def test_a_firm_that_the_file_marks_as_barred_is_not_approved(driver: Driver) -> None:
    rows = f"{HEADER};Status\n{MUFFE};Godkjent\n{KUM};Utestengt\n"
    request = ImportFirms(content=base64.b64encode(rows.encode()).decode(), dry_run=False)
    lines = driver.request(request, driver.stepped_up_registrar()).lines

    assert [[x.code for x in line.problems] for line in lines] == [[], ["row_inactive"]]
