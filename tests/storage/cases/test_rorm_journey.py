"""The full workflow of a plumber's notice (rørleggermelding), from draft to decision."""

from __future__ import annotations

from datetime import timedelta

from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.deficiencies import (
    RequestInformation,
    SupplementCase,
)
from services.cases.contract.operations.drafts import SubmitCase
from services.cases.contract.operations.handling import AssignCase, ConfigureZone
from services.cases.contract.operations.reading import GetTimeline, ListCases
from services.cases.contract.operations.sent_letters import (
    AcceptSupplement,
)
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.chassis import clock
from services.chassis.db import audit
from services.chassis.db.transaction import begin
from services.documents.contract.events import LetterIssued
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.people import APPROVER, BERGEN, CASEWORKER, COLLEAGUE, FIRM, SYSTEM

NORTH = ConfigureZone(
    utility=BERGEN,
    code="nord",
    name="Sone nord",
    email="nord@vann.example",
    phone="+4712345678",
    kommunenr="4601",
    gnr_from=160,
    gnr_to=169,
)


def test_from_draft_to_decision(driver: Driver) -> None:
    driver.request(NORTH, SYSTEM)
    draft = driver.draft()
    assert (draft.status, draft.waiting_on, draft.number) == ("draft", "firm", None)
    assert reasons(draft) == {"submit": None, "withdraw": None}

    case = driver.request(SubmitCase(case_id=draft.case_id, version=draft.version), FIRM)
    year = clock.today().year
    assert (case.number, case.status, case.waiting_on) == (
        f"VA-{year}-000001",
        "received",
        "utility",
    )
    assert case.zone_contact is not None
    assert case.zone_contact.email == "nord@vann.example"

    queue = driver.request(ListCases(assignee="none", waiting_on="utility", sort="due"), CASEWORKER)
    assert [row.number for row in queue.items] == [case.number]
    case = driver.request(AssignCase(case_id=case.case_id), CASEWORKER)
    assert reasons(case)["request_information"] is None
    assert reasons(case)["propose_decision"] is None

    case = driver.request(
        RequestInformation(
            case_id=case.case_id,
            missing=[MissingItem(text="Mål på skissen"), MissingItem(text="Bilde av kummen")],
            due_on=clock.today() + timedelta(days=14),
        ),
        CASEWORKER,
    )
    assert (case.status, case.waiting_on, case.expected_by) == (
        "information_requested",
        "firm",
        None,
    )
    first, second = driver.look(case).deficiencies[0].items
    assert reasons(driver.look(case)) == {"supplement": None, "withdraw": None}

    answered = Answer(item_id=first.item_id, document_ids=[driver.uploaded(case, "skisse2.pdf")])
    case = driver.request(SupplementCase(case_id=case.case_id, answers=[answered]), FIRM)
    assert (case.status, case.waiting_on) == ("information_requested", "firm")
    answered = Answer(
        item_id=second.item_id, text="Se bildet", document_ids=[driver.uploaded(case)]
    )
    case = driver.request(SupplementCase(case_id=case.case_id, answers=[answered]), COLLEAGUE)
    assert (case.status, case.waiting_on, case.due_at) == ("supplemented", "utility", None)
    assert case.expected_by is not None

    case = driver.request(AcceptSupplement(case_id=case.case_id), CASEWORKER)
    assert {item.state for item in case.deficiencies[0].items} == {"accepted"}
    proposal = ProposeDecision(
        case_id=case.case_id,
        outcome="approved_with_conditions",
        conditions=["Meld fra før grøften fylles igjen"],
        text="Arbeidet kan utføres.",
    )
    driver.request(proposal, CASEWORKER)
    assert driver.look(case).proposal is None, "the firm does not see what is not decided"

    decided = driver.request(DecideCase(case_id=case.case_id), APPROVER)
    seen = driver.look(case)
    assert (seen.status, seen.waiting_on) == ("approved_with_conditions", "nobody")
    assert seen.decision is not None
    assert seen.decision.conditions == ["Meld fra før grøften fylles igjen"]
    assert seen.decision.appeal_until is not None
    assert reasons(seen) == {
        "appeal": None,
        "order_work": None,
        "report_start": None,
        "deliver_item": None,
        "deliver_completion": None,
        "answer_duty": "no_duties",
        "supplement": None,
    }
    assert reasons(decided) == {
        "assign": "role_missing",
        "check_item": None,
        "close": None,
        "correct_decision": None,
        "announce_reversal": None,
        "drop_reversal": "nothing_to_undo",
        "reverse_decision": None,
        "release_hold": "nothing_to_undo",
        "end_permit": "no_permit",
        "restore_permit": "nothing_to_undo",
    }


def test_every_step_is_published_and_audited(driver: Driver) -> None:
    case = driver.assigned()
    driver.request(
        ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit"), CASEWORKER
    )
    driver.request(DecideCase(case_id=case.case_id), APPROVER)
    published = driver.published()
    assert [event["told"] for event in published] == [
        "case_created.v1",
        "case_received.v1",
        "case_assigned.v1",
        "decision_proposed.v1",
        "decision_recorded.v1",
    ]
    revisions = [event["revision"] for event in published]
    assert revisions == sorted(set(revisions)), "a listener can tell the newer from the older"
    assert published[-1]["decided_by"]["name"] == APPROVER.name
    with begin(SYSTEM) as work:
        assert audit.breaks(work.session, f"case:{case.case_id}") == []


def test_receipt_lists_the_answers(driver: Driver) -> None:
    driver.submitted(planned_start="2026-12-01", owner_mobile="99 99 99 99")
    received = driver.published("case_received")[0]
    shown = {label["nb"]: value for label, value in received["summary"]}
    assert shown["Eiendommer"] == "Storgata 1, gnr. 164 bnr. 123"
    assert shown["Hva gjelder meldingen?"] == "Reparasjon eller fornying"
    assert shown["Ønsket oppstart"] == "1. desember 2026"
    assert shown["Utvendig dimensjon"] == "32 mm"
    assert shown["Må offentlig ledning stenges?"] == "Nei"
    assert shown["Mobil til tiltakshaver"] == "99 99 99 99"
    assert shown["Bilder"] == "bilde.jpg"
    places = {label["nb"]: str(at) for at, (label, _) in enumerate(received["summary"])}
    others = received["translations"]
    assert others[places["Ønsket oppstart"]]["en"] == "1 December 2026"
    assert others[places["Hva gjelder meldingen?"]]["nn"] == "Reparasjon eller fornying"
    assert others[places["Må offentlig ledning stenges?"]]["en"] == "No"
    assert places["Utvendig dimensjon"] not in others, "said alike in each"


def test_firms_timeline_shows_progress_but_no_internal_reasons(driver: Driver) -> None:
    case = driver.assigned()
    driver.request(ProposeDecision(case_id=case.case_id, outcome="refused", text="Nei"), CASEWORKER)
    letter = LetterIssued(
        case_id=case.case_id,
        document_id="letter-1",
        filename="svar.pdf",
        kind="KORR",
        letter="interim",
        title="Foreløpig svar",
        journal_number=1,
    )
    driver.consume(letter)
    driver.consume(letter)
    for_firm = driver.request(GetTimeline(case_id=case.case_id), FIRM).items
    assert [entry.action for entry in for_firm] == [
        "create",
        "submit",
        "receive",
        "issue_letter",
        "assign",
        "propose_decision",
        "issue_letter",
    ]
    assert for_firm[2].by == "", "the system has no name"
    assert for_firm[3].facts == {"letter": "receipt"}
    assert for_firm[5].facts == {}
    for_staff = driver.request(GetTimeline(case_id=case.case_id), CASEWORKER).items
    assert for_staff[5].facts == {"outcome": "refused"}


def test_case_numbers_are_sequential_per_utility_and_year(driver: Driver) -> None:
    numbers = [driver.submitted().number for _ in range(3)]
    year = clock.today().year
    assert numbers == [f"VA-{year}-{n:06d}" for n in (1, 2, 3)]
