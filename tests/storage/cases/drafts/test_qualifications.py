"""Case types that require verified qualifications from the firm."""

from __future__ import annotations

import copy

import pytest

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.operations.drafts import SubmitCase
from services.cases.store import case_types
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.people import BERGEN, FIRM, SYSTEM

NEEDS = ["adk1", ["svennebrev_rorlegger", "fagbrev_vei_og_anlegg"]]


@pytest.fixture
def asking(driver: Driver) -> Driver:
    """Publish a version of the plumber's notice that requires qualifications."""
    with begin(SYSTEM) as work:
        source = copy.deepcopy(case_types.get_newest(work.session, BERGEN, "RORM", work.now).source)
        source |= {"version": source["version"] + 1, "qualifications": NEEDS}
        case_types.publish(work.session, [CaseType(source)], work.now)
    return driver


def holding(*codes: str) -> Actor:
    """Return the firm's actor with these verified qualifications."""
    return FIRM.model_copy(update={"qualifications": frozenset(codes)})


def test_unqualified_firm_can_draft_and_sees_the_missing_qualifications(asking: Driver) -> None:
    draft = asking.draft()
    assert reasons(draft)["submit"] == "qualification_missing"
    refusal = asking.refused(SubmitCase(case_id=draft.case_id), FIRM)
    assert (refusal.code, refusal.facts) == ("QualificationMissing", {"needs": NEEDS})
    half = asking.refused(SubmitCase(case_id=draft.case_id), holding("adk1"))
    assert half.facts == {"needs": NEEDS[1:]}


def test_one_of_the_alternatives_is_enough(asking: Driver) -> None:
    draft = asking.draft()
    proven = holding("adk1", "fagbrev_vei_og_anlegg")
    assert asking.request(SubmitCase(case_id=draft.case_id), proven).status == "received"


def test_type_without_qualifications_is_published_unchanged(driver: Driver) -> None:
    del driver
    with begin(SYSTEM) as work:
        kind = case_types.get_newest(work.session, BERGEN, "FORH", work.now)
    assert "qualifications" not in kind.source
    assert kind.definition.qualifications == []
