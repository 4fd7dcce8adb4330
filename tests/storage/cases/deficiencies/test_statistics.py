"""Deficiency statistics per case type and form step."""

from __future__ import annotations

from datetime import date, timedelta

from services.cases.contract.operations.deficiencies import (
    GetDeficiencyStatistics,
    RequestInformation,
)
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import MissingItem
from services.chassis import clock
from services.chassis.messages import Actor
from services.identity.contract.events.utilities import UtilityConfigured
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import (
    BERGEN,
    CASEWORKER,
    EDITOR,
    ELSEWHERE,
    FIRM,
    OTHER_STAFF,
    TRAINING,
)

MAP = MissingItem(
    code="missing_document", reason="outdated", text="Kartet er gammelt", target="pipe_map"
)
WHOLE = MissingItem(code="clarify", reason="incomplete", text="Forklar hva som skal gjøres")


def _asked(driver: Driver, kind: str, *items: MissingItem) -> CaseView:
    case = driver.assigned(kind)
    return driver.request(RequestInformation(case_id=case.case_id, missing=list(items)), CASEWORKER)


def _counted(
    driver: Driver, actor: Actor = CASEWORKER, **requested: object
) -> list[tuple[object, ...]]:
    counted = driver.request(GetDeficiencyStatistics.model_validate(requested), actor)
    return [(r.type, r.step, r.code, r.reason, r.items, r.cases) for r in counted.items]


def test_items_are_counted_per_type_and_step_with_their_reason(driver: Driver) -> None:
    _asked(driver, "RORM", MAP, WHOLE)
    _asked(driver, "RORM", MAP, MAP)
    withdrawn = _asked(driver, "FORH", MAP)
    driver.request(WithdrawCase(case_id=withdrawn.case_id), FIRM)
    driver.submitted("RORM")
    rows = [
        ("RORM", "attachments", "missing_document", "outdated", 3, 2),
        ("RORM", "", "clarify", "incomplete", 1, 1),
    ]
    assert _counted(driver) == rows, "the cancelled item of the withdrawn case is out of counts"
    assert _counted(driver, type="FORH") == []
    whole = driver.request(GetDeficiencyStatistics(), CASEWORKER)
    assert (whole.cases_received, whole.cases_asked) == (4, 3)
    assert whole.items[0].type_title["nb"] == "Rørleggermelding"


def test_period_is_inclusive_and_validated(driver: Driver) -> None:
    _asked(driver, "RORM", MAP)
    today = clock.today()
    assert len(_counted(driver, since=today, until=today)) == 1
    yesterday = today - timedelta(days=1)
    assert _counted(driver, since=yesterday, until=yesterday) == []
    for day in (yesterday, today + timedelta(days=1)):
        beside = driver.request(GetDeficiencyStatistics(since=day, until=day), CASEWORKER)
        assert (beside.items, beside.cases_received) == ([], 0)
    for since, until in ((today, yesterday), (today - timedelta(days=9000), today)):
        wrong = GetDeficiencyStatistics(since=since, until=until)
        assert driver.refused(wrong, CASEWORKER).code == "InvalidRequest"
    assert driver.refused(GetDeficiencyStatistics(), EDITOR).code == "RoleMissing"


def test_training_utility_is_excluded_from_statistics(driver: Driver) -> None:
    configured = UtilityConfigured(
        utility_id=TRAINING,
        name="Øvingsvann",
        short_name="Øving",
        duty_phone="+4712345678",
        training=True,
    )
    driver.consume(configured)
    driver.consume(configured.model_copy(update={"utility_id": BERGEN, "training": False}))
    case = driver.request(
        RequestInformation(
            case_id=driver.assigned_elsewhere(ELSEWHERE, OTHER_STAFF).case_id, missing=[MAP]
        ),
        OTHER_STAFF,
    )
    assert case.status == "information_requested"
    counted = driver.request(GetDeficiencyStatistics(), OTHER_STAFF)
    assert (counted.training, counted.cases_received, counted.items) == (True, 0, [])
    assert _counted(driver) == []


def test_the_period_is_a_year_by_default_and_ten_at_most(driver: Driver) -> None:
    until = date(2026, 9, 7)
    assert driver.request(GetDeficiencyStatistics(until=until), CASEWORKER).since == date(
        2025, 9, 7
    )
    assert _counted(driver, since=date(2016, 9, 7), until=until) == []
    too_long = GetDeficiencyStatistics(since=date(2016, 8, 7), until=until)
    assert driver.error_codes(too_long, CASEWORKER) == ["bad_interval"]
