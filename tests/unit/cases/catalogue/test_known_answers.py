"""What a new draft is prefilled with, and what a copy leaves out, in the shipped case types."""

from __future__ import annotations

import re
from copy import deepcopy
from datetime import date

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.catalogue.known_answers import about_firm, about_person, only_options
from services.cases.catalogue.prefill import prefill
from services.cases.contract.types.applicant import Applicant, Certificate
from services.chassis.messages import Actor
from services.identity.catalogue.trades import qualification_type

TYPES = {each.definition.code: each for each in map(CaseType, read_types())}
FIELDS = {name for each in TYPES.values() for name in each.fields}
ADA = Actor(
    name="Ada Rørvik",
    firm_name="Muffe Rør AS",
    firm_orgnr="311153056",
    professions=frozenset({"rorlegger"}),
)
MOBILE = "+4790000001"
ABOUT_THE_APPLICANT = re.compile("responsible_|plumber_|adk1_|qualification$|firms$")


def registered(*certificates: tuple[str, str]) -> Applicant:
    """Return an applicant whose firm has these certificates, each as (type, holder)."""
    return Applicant(
        mobile=MOBILE,
        certificates=[
            Certificate(type=kind, holder=holder, number=holder[:3], issued_on=date(2024, 3, 1))
            for kind, holder in certificates
        ],
    )


@pytest.mark.parametrize("code", TYPES)
def test_first_time_user_is_asked_nothing_about_their_own_firm(code: str) -> None:
    kind = TYPES[code]
    applicant = registered(("adk1", "ada  rørvik"), ("mesterbrev_rorlegger", "Ada Rørvik"))
    known = only_options(kind) | about_firm(kind, ADA, []) | about_person(kind, ADA, applicant, [])
    assert set(known) == set(filter(ABOUT_THE_APPLICANT.match, kind.fields))


@pytest.mark.parametrize(
    ("professions", "name"), [({"konsulent"}, None), ({"konsulent", "rorlegger"}, ADA.name)]
)
def test_a_planner_is_not_suggested_for_the_work(professions: set[str], name: str | None) -> None:
    actor = ADA.model_copy(update={"professions": frozenset(professions)})
    assert about_person(TYPES["SAN"], actor, registered(), []).get("responsible_name") == name


def test_colleagues_certificate_is_not_given_to_the_user() -> None:
    applicant = registered(("adk1", "Bo Berg"), ("adk1", "Cato Dal"))
    assert about_person(TYPES["SAN"], ADA, applicant, []) == {
        "responsible_name": "Ada Rørvik",
        "responsible_mobile": MOBILE,
    }


def test_firms_only_certificate_holder_is_responsible_for_trench_work_only() -> None:
    applicant = registered(("adk1", "Bo Berg"), ("fagbrev_vei_og_anlegg", "Bo Berg"))
    assert about_person(TYPES["SAN"], ADA, applicant, []) == {
        "responsible_name": "Bo Berg",
        "qualification": "adk_roads",
        "adk1_number": "Bo",
        "adk1_date": "2024-03-01",
    }
    assert about_person(TYPES["VMAL"], ADA, applicant, [])["responsible_name"] == "Ada Rørvik"


@pytest.mark.parametrize(("answered", "number"), [("2020-01-01", "Ada"), ("2025-01-01", "99")])
def test_certificate_issued_last_is_used(answered: str, number: str) -> None:
    last = {"responsible_name": "Ada Rørvik", "adk1_number": "99", "adk1_date": answered}
    known = about_person(TYPES["SAN"], ADA, registered(("adk1", "Ada Rørvik")), [last])
    assert (known["adk1_number"], known["adk1_date"]) == (number, max(answered, "2024-03-01"))


def test_answers_about_different_people_are_not_mixed() -> None:
    earlier = [
        {"responsible_name": "Bo Berg"},
        {"responsible_name": "Cato Dal", "responsible_mobile": "+4790000002", "adk1_number": "7"},
    ]
    assert about_person(TYPES["SAN"], ADA, registered(), earlier) == {"responsible_name": "Bo Berg"}


def test_firms_own_rows_are_repeated_without_the_other_firms() -> None:
    own = {"role": "utf", "work_class": "tk1", "orgnr": ADA.firm_orgnr}
    rows = [{**own, "name": "Gammelt navn AS"}, {**own, "orgnr": "312124718", "name": "Annen AS"}]
    known = about_firm(TYPES["SAN"], ADA, [{}, {"firms": rows}])
    assert known == {"firms": [{**own, "name": ADA.firm_name}]}


def test_only_option_is_chosen_unless_it_is_a_promise() -> None:
    assert only_options(TYPES["VMAL"]) == {"qualification": "plumber"}
    assert only_options(TYPES["VAKART"]) == {}


def test_no_customer_meter_or_reference_field_is_copied() -> None:
    specific = re.compile(
        "^(owner_|subscriber_)|^business_(name|orgnr|contact|email)"
        "|meter_(number|reading)|_(case|reference|on)$"
    )
    listed = {name for names in prefill().not_copied.values() for name in names}
    fields = (field for each in TYPES.values() for field in each.fields.values())
    assert {x.role or x.name for x in fields if specific.search(x.name)} <= listed


def test_data_files_name_existing_fields_and_certificates() -> None:
    rules = prefill()
    not_copied = [name for names in rules.not_copied.values() for name in names]
    named = {*not_copied, *rules.promises, *rules.person.names}
    assert named <= FIELDS
    assert all(qualification_type(kind) for each in rules.proofs for kind in each.certificates)


def test_an_optional_list_of_firms_gets_no_unfinished_row():
    source = deepcopy(TYPES["SAN"].source)
    [firms] = (x for step in source["steps"] for x in step["fields"] if x["name"] == "firms")
    for is_required in (True, False):
        firms["required"] = is_required
        assert ("firms" in about_firm(CaseType(source), ADA, [])) is is_required
