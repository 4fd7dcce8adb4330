"""Notifications to utility staff about colleagues' actions on a case."""

from __future__ import annotations

import pytest

from services.cases.contract.events.decisions import DecisionProposed, ProposalDeclined
from services.cases.contract.events.dialogue import ColleaguesMentioned
from services.cases.contract.events.handovers import CasesHandedOver
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.types.parties import PersonRef
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.types.people import StaffPost
from tests.storage.notify.case_events import CASE, NUMBER, happened
from tests.storage.notify.driver import Driver
from tests.storage.notify.notifications.test_case_news import mailed

SARA, GEIR = "sara@vann.example", "geir@vann.example"
BY_SARA = PersonRef(person_id="sara", name="Sara Sak")
BY_GEIR = PersonRef(person_id="geir", name="Geir Godkjenner")
RITA = PersonRef(person_id="rita", name="Rita Leder")


def colleague(person_id: str, *roles: str, utility: str = "eksempel") -> PersonChanged:
    """Build identity's event for a staff member."""
    return PersonChanged(
        person_id=person_id,
        revision=2,
        name=person_id.title(),
        email=f"{person_id}@vann.example",
        mobile="+4799900077",
        language="nb",
        firm_ids=[],
        staff_of=[utility],
        staff_roles=list(roles),
        posts=[StaffPost(utility=utility, roles=list(roles))],
    )


@pytest.fixture
def office(known: Driver) -> Driver:
    """The service with Sara and Geir (caseworkers and approvers) and Rita (auditor)."""
    known.consume(colleague("sara", "caseworker", "approver"))
    known.consume(colleague("geir", "caseworker", "approver"))
    known.consume(colleague("rita", "auditor"))
    known.consume(colleague("olav", "approver", utility="vestvik"))
    return known


def test_every_approver_except_the_author_is_notified_of_a_proposal(office: Driver) -> None:
    proposed = happened(
        DecisionProposed, status="awaiting_approval", outcome="refused", proposed_by=BY_SARA
    )
    office.consume(proposed)
    reported = mailed(office)
    assert set(reported) == {GEIR}
    for words in (f"Sak {NUMBER} venter på godkjenning", "Sara Sak", "avslått", f"/saker/{CASE}"):
        assert words in reported[GEIR]
    assert "operator." in reported[GEIR]


def test_author_is_notified_why_a_proposal_was_declined(office: Driver) -> None:
    declined = happened(
        ProposalDeclined,
        proposed_by=BY_SARA,
        declined_by=BY_GEIR,
        reason="Mangler hjemmel.",
        caseworker=None,
    )
    office.consume(declined)
    reported = mailed(office)
    assert set(reported) == {SARA}
    assert "Geir Godkjenner har sendt tilbake" in reported[SARA]
    assert "Mangler hjemmel." in reported[SARA]
    assert "operator." in reported[SARA]


def test_former_caseworker_is_notified_of_a_takeover(office: Driver) -> None:
    office.consume(happened(CaseAssigned, former=BY_SARA, caseworker=BY_GEIR, assigned_by=BY_GEIR))
    reported = mailed(office)
    assert set(reported) == {SARA}
    assert "Geir Godkjenner har overtatt saken." in reported[SARA]
    assert NUMBER in reported[SARA]


def test_both_are_notified_when_a_third_person_reassigns_a_case(office: Driver) -> None:
    office.consume(happened(CaseAssigned, former=BY_SARA, caseworker=BY_GEIR, assigned_by=RITA))
    reported = mailed(office)
    assert set(reported) == {SARA, GEIR}
    assert "Rita Leder har gitt saken til Geir Godkjenner." in reported[SARA]
    assert f"Rita Leder har gitt deg sak {NUMBER}" in reported[GEIR]


def test_bulk_reassignment_sends_one_notification_each(office: Driver) -> None:
    many = {"former": BY_SARA, "caseworker": BY_GEIR, "assigned_by": RITA, "with_others": True}
    office.consume(happened(CaseAssigned, **many))
    assert mailed(office) == {}
    handed_over = CasesHandedOver(
        handover_id="1", given_by=RITA, given_to=BY_GEIR, count=12, taken_from={"sara": 9}
    )
    office.consume(handed_over)
    reported = mailed(office)
    assert set(reported) == {SARA, GEIR}
    assert "Rita Leder har gitt deg saker å behandle.\n\nAntall: 12" in reported[GEIR]
    assert "Rita Leder har gitt saker du hadde" in reported[SARA]


@pytest.mark.parametrize(
    "who",
    [
        {"former": None, "caseworker": BY_GEIR, "assigned_by": BY_GEIR},
        {"former": BY_SARA, "caseworker": None, "assigned_by": BY_SARA},
        {"former": BY_SARA, "caseworker": None, "assigned_by": None},
        {"former": BY_SARA, "caseworker": BY_SARA, "assigned_by": BY_SARA},
    ],
)
def test_nobody_is_notified_of_their_own_action(
    office: Driver, who: dict[str, PersonRef | None]
) -> None:
    office.consume(happened(CaseAssigned, **who))
    assert mailed(office) == {}


def test_taking_over_many_cases_does_not_notify_the_taker(office: Driver) -> None:
    office.consume(
        CasesHandedOver(
            handover_id="1", given_by=BY_GEIR, given_to=BY_GEIR, count=9, taken_from={"sara": 9}
        )
    )

    assert set(mailed(office)) == {SARA}


def test_mentioned_colleagues_get_a_link_to_the_note(office: Driver) -> None:
    mention = ColleaguesMentioned(
        case_id=CASE,
        number=NUMBER,
        type_title={"nb": "Melding", "nn": "Melding", "en": "Notice"},
        place="Storgata 1",
        message_id="note-1",
        by=BY_SARA,
        mentioned=[BY_GEIR, RITA],
    )
    office.consume(mention)
    mails = mailed(office)
    assert set(mails) == {GEIR, "rita@vann.example"}
    for text in ("Sara Sak har nevnt deg", "operator.", f"/saker/{CASE}#meldinger"):
        assert text in mails[GEIR]
