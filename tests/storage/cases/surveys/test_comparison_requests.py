"""When the comparison of a survey with its permit is requested again."""

from __future__ import annotations

from services.cases.contract.operations.appeals import AppealDecision
from tests.storage.cases.completion.test_survey_differences import deliver_survey
from tests.storage.cases.people import FIRM


def test_a_request_is_repeated_after_five_minutes_whatever_happens_to_other_cases(driver):
    case, other = (driver.decided("SAN", "approved") for _ in range(2))
    deliver_survey(driver, case)
    driver.submitted("REV", followed_case=case.number)
    driver.decided("REV", "approved", followed_case=other.number)
    for minutes, repeated in ((4, 0), (1, 1)):
        driver.later(minutes=minutes)
        assert driver.run_task("request_survey_comparisons") == repeated


def test_a_revision_that_is_refused_and_appealed_does_not_change_the_permit(driver):
    case = driver.decided("SAN", "approved")
    revision = driver.decided("REV", followed_case=case.number, changed_parts=["route"])
    driver.request(AppealDecision(case_id=revision.case_id, text="Vi klager"), FIRM)
    deliver_survey(driver, case)
    assert driver.published("survey_comparison_requested")[-1]["permit"]["revised"] == {}
