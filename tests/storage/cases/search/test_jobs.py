"""Finding a job: the customer, reference and fitter in rows, labelled hits and usual types."""

from __future__ import annotations

from services.cases.contract.operations.overview import ListFitters, ListUsualTypes
from services.cases.contract.operations.pages import LoadCaseList
from services.cases.contract.operations.reading import ListCases
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import FIRM, STRANGER

PLUMBER = FIRM.model_copy(update={"professions": frozenset({"rorlegger"})})
CONSULTANT = FIRM.model_copy(update={"professions": frozenset({"konsulent"})})


def matched(driver: Driver, q: str) -> list[tuple[str, str]]:
    (row,) = driver.request(ListCases(q=q), FIRM).items
    return [(each.label["nb"], each.value) for each in row.matched_answers]


def usual(driver: Driver, actor: Actor) -> list[str]:
    return [each.code for each in driver.request(ListUsualTypes(), actor).items]


def test_row_view_and_event_name_the_customer_and_the_reference(driver: Driver) -> None:
    case = driver.submitted(
        owner_kind="business",
        owner_name="Borettslaget Kroken",
        owner_orgnr="312124718",
        own_reference="Ordre 4471",
        responsible_name="Mons Montør",
    )
    (row,) = driver.request(ListCases(), FIRM).items
    for shown in (row, case):
        job = (shown.customer, shown.own_reference, shown.fitter)
        assert job == ("Borettslaget Kroken", "Ordre 4471", "Mons Montør")
    event = driver.published("case_received")[-1]
    assert (event["customer"], event["own_reference"]) == ("Borettslaget Kroken", "Ordre 4471")


def test_a_firm_filters_its_own_cases_by_fitter(driver: Driver) -> None:
    first = driver.submitted(responsible_name="mons montør")
    driver.later(minutes=1)
    second = driver.submitted(responsible_name="Mons Montør")
    driver.submitted(responsible_name="Ada Rørvik")
    driver.submitted(actor=STRANGER, responsible_name="Stig Sluk")
    driver.submitted("FORH")
    assert driver.request(ListFitters(), FIRM).items == ["Ada Rørvik", "Mons Montør"]
    found = driver.request(ListCases(fitter="Mons Montør"), FIRM).items
    assert [row.case_id for row in found] == [second.case_id, first.case_id]
    assert driver.request(ListCases(fitter="Stig Sluk"), FIRM).items == []


def test_the_list_filters_by_contact_person_and_counts_its_tabs(driver: Driver) -> None:
    colleague = FIRM.model_copy(update={"user_id": "colleague", "name": "Åse Avløp"})
    driver.submitted()
    theirs = driver.submitted(actor=colleague)
    driver.submitted(actor=STRANGER)
    driver.draft()
    content = driver.request(LoadCaseList(wanted=ListCases(contact="colleague")), FIRM)
    assert [row.case_id for row in content.found.items] == [theirs.case_id]
    assert [each.name for each in content.contacts] == [FIRM.name, "Åse Avløp"]
    assert content.counts == {"to_do": 0, "theirs": 2, "drafts": 1}


def test_the_last_four_digits_find_a_meter_and_the_hit_is_labelled(driver: Driver) -> None:
    driver.draft(
        "VMAL", meter_work="replace", old_meter_number="68123456", new_meter_number="77004521"
    )
    assert matched(driver, "3456") == [("Nummer på gammel måler", "68123456")]
    assert matched(driver, "4521") == [("Nummer på ny måler", "77004521")]


def test_a_long_answer_is_cut_to_the_words_around_the_hit(driver: Driver) -> None:
    driver.submitted("FORH", description=f"{'før ' * 30}grøftekassen {'etter ' * 30}")
    for q in ("grøftekasser", "groftekas"):
        [(_label, value)] = matched(driver, q)
        assert value == f"… {'før ' * 6}grøftekassen {'etter ' * 5}…"


def test_a_new_firm_gets_the_common_types_of_its_profession(driver: Driver) -> None:
    assert usual(driver, PLUMBER) == ["VMAL", "RORM", "SAN"]
    assert usual(driver, CONSULTANT) == ["FORH", "VAKART", "SAN"]


def test_submitted_types_come_first_if_the_profession_may_use_them(driver: Driver) -> None:
    for kind in ("FORH", "FORH", "RORM"):
        driver.submitted(kind)
    driver.draft("SAN")
    assert usual(driver, PLUMBER) == ["FORH", "RORM", "VMAL"]
    assert "RORM" not in usual(driver, CONSULTANT)
    assert usual(driver, STRANGER) == ["VMAL", "RORM", "SAN"]


def test_an_appeal_is_never_a_usual_type(driver: Driver) -> None:
    driver.submitted("KLAGE", followed_case=driver.decided().number)
    assert usual(driver, PLUMBER) == ["RORM", "VMAL", "SAN"]
