"""Tenant isolation when two utilities have the same firms, people and codes."""

from __future__ import annotations

from datetime import date, datetime

from services.cases.contract.operations.deficiencies import GetDeficiencyStatistics
from services.cases.contract.operations.drafts import CheckCase, CreateCase
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.exemptions import GrantExemption
from services.cases.contract.operations.legacy_cases import (
    BringOverLegacyCases,
    DiscardLegacyRows,
    ExplainLegacyWord,
    GetLegacyImport,
    StageLegacyCases,
)
from services.cases.contract.operations.order_rules import SetOrderRules
from services.cases.contract.operations.orders import ChangeOrder
from services.cases.contract.operations.publishing import (
    CheckTypeVersion,
    GetTypeSource,
    PublishTypeVersion,
)
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.contract.operations.zones import ListZones, SetZone, SetZoneContact
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.orders import Crew, WantedTime
from services.cases.contract.types.zones import ZoneRange
from services.chassis.clock import OSLO
from services.chassis.messages import Actor
from services.chassis.norway import end_of_day
from services.identity.contract.events.firms import FirmApproved, FirmMerged, FirmSuspended
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.driver import Driver
from tests.storage.cases.freezes.test_freezes import _plan
from tests.storage.cases.legacy_import.test_legacy_cases import (
    ENDED,
    HEADER,
    OPEN,
    brought,
    stage,
    work_on,
)
from tests.storage.cases.ordering import FRIDAY, ordering
from tests.storage.cases.parties.test_parties import ORGNR, PRO, joined, know
from tests.storage.cases.people import ADMINISTRATOR, APPROVER, CASEWORKER, FIRM
from tests.storage.cases.updates.test_firms_change import WHO

NEIGHBOUR = "askoy"
THEIR_SYSTEM = Actor.system("identity", NEIGHBOUR)
THEIR_FIRM, THEIR_CASEWORKER, THEIR_ADMINISTRATOR = (
    actor.model_copy(update={"utility": NEIGHBOUR}) for actor in (FIRM, CASEWORKER, ADMINISTRATOR)
)
SLUK = {**WHO, "firm_id": "sluk", "orgnr": ORGNR, "name": "Sluk AS"}
EVERYWHERE = [ZoneRange(kommunenr="4601", gnr_from=1, gnr_to=999)]


def test_merger_at_one_utility_exposes_no_case_or_order_at_the_other(
    driver: Driver, approved: CaseView
) -> None:
    know(driver, "muffe", FIRM.firm_orgnr, name=FIRM.firm_name)
    order = driver.request(ordering(approved), FIRM)
    merged = FirmMerged(**WHO, revision=5, into="sluk", into_orgnr=ORGNR, into_name="Sluk AS")
    driver.consume(merged, THEIR_SYSTEM)
    assert driver.look(approved).firm.name == FIRM.firm_name
    assert driver.refused(GetCase(case_id=approved.case_id), PRO).code == "CaseNotFound"
    joined(driver, approved, "contribute")
    change = ChangeOrder(order_id=order.order_id, wanted=WantedTime(day=FRIDAY))
    assert driver.refused(change, PRO).code == "RoleMissing"


def test_firm_suspended_or_merged_at_one_utility_can_take_part_at_the_other(driver: Driver) -> None:
    driver.consume(FirmSuspended(**SLUK, revision=3, reason="Mangler forsikring"), THEIR_SYSTEM)
    case = driver.assigned()
    joined(driver, case)
    merged = FirmMerged(
        **SLUK, revision=5, into="tredje", into_orgnr="314159209", into_name="Tredje AS"
    )
    driver.consume(merged, THEIR_SYSTEM)
    assert driver.run_task("update_cases") == 0
    assert driver.look(case, PRO).standing == "read"


def test_firms_language_is_per_utility(driver: Driver) -> None:
    def asked_for_another_map() -> str:
        case = driver.submitted()
        driver.rejected(case, case.values["pipe_map"][0])
        return driver.look(case).deficiencies[0].items[0].text

    in_bokmal = asked_for_another_map()
    english = FirmApproved(**WHO | {"language": "en"}, revision=1, professions=["rorlegger"])
    driver.consume(english, THEIR_SYSTEM)
    assert asked_for_another_map() == in_bokmal


def test_a_freeze_at_one_moves_no_date_at_the_other(driver: Driver) -> None:
    driver.at(datetime(2023, 2, 1, 12, tzinfo=OSLO))
    inside = date(2023, 3, 1)
    before = driver.asked(due_on=inside)
    driver.request(_plan(), THEIR_ADMINISTRATOR)
    after = driver.asked(due_on=inside)
    assert [driver.look(case).due_at for case in (before, after)] == [end_of_day(inside)] * 2


def test_an_exemption_at_one_is_not_shown_at_the_other(driver: Driver) -> None:
    driver.at(datetime(2023, 2, 1, 12, tzinfo=OSLO))
    case = driver.submitted()
    for utility in (FIRM.utility, NEIGHBOUR):
        there = {"utility": utility}
        let_in = FirmApproved(**WHO, revision=1, professions=["rorlegger"])
        driver.consume(let_in, THEIR_SYSTEM.model_copy(update=there))
        freeze = driver.request(_plan(), ADMINISTRATOR.model_copy(update=there))
        exempt = GrantExemption(freeze_id=freeze.freeze_id, orgnr=FIRM.firm_orgnr, reason=utility)
        driver.request(exempt, APPROVER.model_copy(update=there))
    driver.at(freeze.starts_at)
    assert [each.reason for each in driver.look(case).exemptions] == [FIRM.utility]


def test_statistics_and_duplicate_warnings_are_per_utility(driver: Driver) -> None:
    driver.asked()
    counted = driver.request(GetDeficiencyStatistics(), THEIR_CASEWORKER)
    assert (counted.cases_received, counted.cases_asked, counted.items) == (0, 0, [])
    same_property = driver.draft(actor=THEIR_FIRM)
    assert driver.request(CheckCase(case_id=same_property.case_id), THEIR_FIRM).duplicates == []


def test_spelling_correction_uses_only_the_utilitys_own_streets(driver: Driver) -> None:
    ours = driver.submitted(properties=[{**PROPERTY, "address": "Eksempelveien 14"}])
    driver.submitted(actor=THEIR_FIRM, properties=[{**PROPERTY, "address": "Eksempelvein 14"}])
    driver.run_task("learn_place_words")
    found = driver.request(ListCases(q="eksempelvein 14"), CASEWORKER)
    assert found.searched_for == "eksempelveien 14"
    assert [row.case_id for row in found.items] == [ours.case_id]


def test_each_has_its_own_zone_of_the_same_code(driver: Driver) -> None:
    centre = SetZone(code="sentrum", name="Sentrum", ranges=EVERYWHERE, seen="nothing")
    ours = driver.request(centre, ADMINISTRATOR)
    reached = SetZoneContact(code="sentrum", phone="55 50 00 77")
    assert driver.refused(reached, THEIR_ADMINISTRATOR).code == "ZoneNotFound"
    driver.request(centre, THEIR_ADMINISTRATOR)
    driver.request(reached, THEIR_ADMINISTRATOR)
    assert driver.request(ListZones(), CASEWORKER).items == [ours]


def test_crews_with_the_same_code_are_booked_independently(
    driver: Driver, approved: CaseView
) -> None:
    driver.request(SetZone(code="sentrum", name="Sentrum", ranges=EVERYWHERE), THEIR_ADMINISTRATOR)
    crews = SetOrderRules(crews=[Crew(code="1", name="Lag 1", zone="sentrum")])
    for administrator in (ADMINISTRATOR, THEIR_ADMINISTRATOR):
        driver.request(crews, administrator)
    theirs = driver.assigned_elsewhere(THEIR_FIRM, THEIR_CASEWORKER)
    driver.request(AcceptNotice(case_id=theirs.case_id), THEIR_CASEWORKER)
    assert driver.request(ordering(theirs), THEIR_FIRM).crew == "Lag 1"
    assert driver.request(ordering(approved), FIRM).crew == "Lag 1"


def test_type_versions_and_drafts_are_counted_per_utility(driver: Driver) -> None:
    ours = driver.request(GetTypeSource(code="RORM"), ADMINISTRATOR).source
    theirs = ours.replace("version: 1001", "version: 1005")
    driver.request(PublishTypeVersion(source=theirs), THEIR_ADMINISTRATOR)
    for firm in (FIRM, THEIR_FIRM):
        driver.request(CreateCase(type="RORM"), firm)
    report = driver.request(CheckTypeVersion(source=ours), ADMINISTRATOR)
    assert (report.faults, report.drafts) == ([], 1)


def _stage_theirs(driver: Driver, line: str) -> None:
    rows = [line.split(";")]
    requested = StageLegacyCases(upload="deres", columns=HEADER.split(";"), rows=rows, first_line=2)
    driver.request(requested, THEIR_ADMINISTRATOR)


def test_legacy_rows_are_staged_mapped_and_discarded_per_utility(driver: Driver) -> None:
    word = ExplainLegacyWord(column="status", written="Ferdigattest", means="closed")
    driver.request(word, ADMINISTRATOR)
    finished = ENDED.replace("Godkjent", "Ferdigattest")
    _stage_theirs(driver, finished)
    stage(driver, finished)
    ours = driver.request(GetLegacyImport(), ADMINISTRATOR)
    assert (ours.ready, driver.request(GetLegacyImport(), THEIR_ADMINISTRATOR).stopped) == (1, 1)
    driver.request(word, THEIR_ADMINISTRATOR)
    driver.request(DiscardLegacyRows(), THEIR_ADMINISTRATOR)
    assert driver.request(GetLegacyImport(), ADMINISTRATOR) == ours


def test_legacy_numbers_and_firms_are_resolved_per_utility(driver: Driver) -> None:
    know(driver, "muffe", FIRM.firm_orgnr, name=FIRM.firm_name)
    assert brought(driver, ENDED).done == 1
    _stage_theirs(driver, ENDED)
    driver.request(BringOverLegacyCases(), THEIR_ADMINISTRATOR)
    work_on(driver)
    assert driver.request(GetLegacyImport(), THEIR_ADMINISTRATOR).done == 1
    assert driver.request(ListCases(), THEIR_FIRM).items == [], "it has not been let in there"


def test_concurrent_legacy_imports_stay_separate(driver: Driver) -> None:
    _stage_theirs(driver, ENDED)
    stage(driver, OPEN)
    for administrator in (ADMINISTRATOR, THEIR_ADMINISTRATOR):
        driver.request(BringOverLegacyCases(), administrator)
    work_on(driver)
    for staff, number in ((CASEWORKER, "2026/88"), (THEIR_CASEWORKER, "2019/1234")):
        assert [row.number for row in driver.request(ListCases(), staff).items] == [number]
