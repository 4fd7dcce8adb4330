"""Appeals: timely and late, overturned, forwarded to the appeal body, upheld or withdrawn."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.cases.contract.operations.appeals import (
    AdmitAppeal,
    AppealDecision,
    OverturnDecision,
    PrepareAppeal,
    RejectAppeal,
    SendOnAppeal,
    UpholdDecision,
    WithdrawAppeal,
)
from services.cases.contract.operations.completion import CheckItem, DeliverItem
from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.endings import CloseCase, ReportStart
from services.cases.contract.operations.freezes import PlanFreeze
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.enums import Outcome
from services.chassis import clock
from tests.storage.cases.desk import Desk, reasons
from tests.storage.cases.ordering import MONDAY, ordering
from tests.storage.cases.parties.test_parties import PRO, joined
from tests.storage.cases.people import ADMINISTRATOR, APPROVER, BOTH, CASEWORKER, FIRM, READER

REASON = "Vi har sett på saken på nytt"


LETTER = "Vi sender klagen til dere for avgjørelse."


def _sent_on(desk: Desk, case: CaseView) -> CaseView:
    """Prepare the required cover letter and forward the appeal to the appeal body."""
    prepare = PrepareAppeal(case_id=case.case_id, letter=LETTER, reason=REASON)
    desk.ask(prepare, CASEWORKER)
    return desk.ask(SendOnAppeal(case_id=case.case_id), CASEWORKER)


def _appealed(desk: Desk, case: CaseView) -> CaseView:
    return desk.ask(AppealDecision(case_id=case.case_id, text="Feil avstand er brukt"), FIRM)


@pytest.mark.parametrize("outcome", ["refused", "dismissed", "approved_with_conditions"])
def test_the_utility_changes_its_decision(desk: Desk, outcome: Outcome) -> None:
    case = _appealed(desk, desk.decided(outcome=outcome))
    assert (case.status, case.waiting_on) == ("appealed", "utility")
    assert case.appeal is not None
    assert (case.appeal.state, case.appeal.status_before) == ("in_time", outcome)
    assert case.appeal.body == {
        "nb": "Kommunens klagenemnd",
        "nn": "Klagenemnda i kommunen",
        "en": "The municipality's appeals board",
    }
    assert desk.told("case_appealed")[0]["late"] is False
    overturn = OverturnDecision(case_id=case.case_id, reason=REASON)
    assert desk.refused(overturn, CASEWORKER).code == "RoleMissing"
    case = desk.ask(overturn, APPROVER)
    assert (case.status, case.decision) == ("in_progress", None)
    assert [each.outcome for each in case.earlier_decisions] == [outcome]
    assert case.expected_by is not None, "the time for the new decision counts from now"
    assert case.expected_by > clock.now() + timedelta(days=20)
    desk.ask(ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit"), CASEWORKER)
    case = desk.ask(DecideCase(case_id=case.case_id), APPROVER)
    assert (case.status, case.appeal) == ("approved", None)


def test_appeal_is_forwarded_and_the_appeal_body_upholds_the_decision(desk: Desk) -> None:
    case = _appealed(desk, desk.decided())
    uphold = UpholdDecision(case_id=case.case_id, reason="Nemnda er enig")
    assert desk.refused(uphold, CASEWORKER).facts == {"state": "in_time"}
    without = desk.refused(SendOnAppeal(case_id=case.case_id), CASEWORKER)
    assert without.facts["reason"] == "not_prepared"
    case = _sent_on(desk, case)
    assert case.appeal is not None
    assert (case.status, case.appeal.state, case.expected_by) == ("appealed", "sent_on", None)
    assert case.appeal.reason == REASON, "the firm reads what the appeal body reads"
    again = desk.refused(SendOnAppeal(case_id=case.case_id), CASEWORKER)
    assert again.code == "AppealElsewhere"
    assert reasons(desk.look(case, APPROVER))["reject_appeal"] == "appeal_sent_on"
    case = desk.ask(uphold, CASEWORKER)
    assert (case.status, case.waiting_on) == ("refused", "nobody")
    assert case.appeal is not None
    assert case.appeal.settled_at is not None
    steps = [told["step"] for told in desk.told("appeal_handled")]
    assert steps == ["sent_on", "upheld"]


def test_new_decision_can_be_overturned_too_and_earlier_ones_stay_readable(desk: Desk) -> None:
    case = _appealed(desk, desk.decided())
    overturn = OverturnDecision(case_id=case.case_id, reason=REASON)
    desk.ask(overturn, APPROVER)
    again = ProposeDecision(case_id=case.case_id, outcome="dismissed", text="Vurdert på nytt")
    desk.ask(again, CASEWORKER)
    _appealed(desk, desk.ask(DecideCase(case_id=case.case_id), APPROVER))
    case = desk.ask(overturn, APPROVER)
    assert [each.outcome for each in case.earlier_decisions] == ["refused", "dismissed"]


def test_appeal_body_overturns_the_decision(desk: Desk) -> None:
    case = _appealed(desk, desk.decided())
    _sent_on(desk, case)
    overturned = desk.ask(OverturnDecision(case_id=case.case_id, reason="Nemnda"), APPROVER)
    assert overturned.status == "in_progress"


def test_late_appeal_is_flagged_and_admitted_by_an_approver(desk: Desk) -> None:
    case = desk.decided()
    assert case.decision is not None
    assert case.decision.appeal_until is not None
    desk.at(case.decision.appeal_until - timedelta(minutes=1))
    in_time = desk.decided()
    desk.at(case.decision.appeal_until)
    late = _appealed(desk, case)
    assert late.appeal is not None
    assert late.appeal.state == "late", "the limit is half-open"
    assert desk.told("case_appealed")[0]["late"] is True
    shown = reasons(desk.look(late, BOTH))
    assert (shown["send_on_appeal"], shown["overturn_decision"]) == ("appeal_late", "appeal_late")
    assert (shown["admit_appeal"], shown["reject_appeal"]) == (None, None)
    admit = AdmitAppeal(case_id=case.case_id, reason="Unnskyldelig")
    assert desk.refused(admit, CASEWORKER).code == "RoleMissing"
    admitted = desk.ask(admit, APPROVER)
    assert admitted.appeal is not None
    assert admitted.appeal.state == "admitted"
    assert desk.ask(OverturnDecision(case_id=case.case_id, reason=REASON), APPROVER).status == (
        "in_progress"
    )
    still = _appealed(desk, in_time)
    assert still.appeal is not None
    assert still.appeal.state == "in_time"
    assert desk.refused(AdmitAppeal(case_id=in_time.case_id, reason=REASON), APPROVER).facts == {
        "state": "in_time"
    }


def test_rejecting_a_late_appeal_leaves_the_decision_in_force(desk: Desk) -> None:
    case = desk.decided(outcome="approved_with_conditions")
    desk.later(days=60)
    _appealed(desk, case)
    case = desk.ask(RejectAppeal(case_id=case.case_id, reason="For sent"), APPROVER)
    assert case.status == "approved_with_conditions"
    assert case.decision is not None
    assert reasons(desk.look(case))["appeal"] is None


def test_firm_can_withdraw_its_appeal_but_a_reader_cannot(desk: Desk) -> None:
    case = _appealed(desk, desk.decided(outcome="dismissed"))
    withdraw = WithdrawAppeal(case_id=case.case_id)
    assert desk.refused(withdraw, READER).code == "RoleMissing"
    decided = desk.ask(withdraw, FIRM)
    assert decided.appeal is not None
    assert (decided.status, decided.appeal.state) == ("dismissed", "withdrawn")
    assert desk.refused(withdraw, FIRM).code == "ActionNotOpen"


def test_a_closed_case_is_appealed_and_closed_again(desk: Desk) -> None:
    case = desk.decided()
    desk.ask(CloseCase(case_id=case.case_id, reason="Ferdig", sure=True), CASEWORKER)
    assert _appealed(desk, case).status == "appealed"
    assert desk.ask(WithdrawAppeal(case_id=case.case_id), FIRM).status == "closed"


def test_without_a_decision_there_is_nothing_to_appeal(desk: Desk) -> None:
    case = desk.assigned()
    desk.ask(CloseCase(case_id=case.case_id, sure=True), CASEWORKER)
    refusal = desk.refused(AppealDecision(case_id=case.case_id, text="Uenig"), FIRM)
    assert refusal.code == "NothingToAppeal"
    assert reasons(desk.look(case))["appeal"] == "nothing_to_appeal"


def test_freeze_does_not_block_an_appeal_and_its_files_must_be_known(desk: Desk) -> None:
    case = desk.decided()
    desk.ask(
        PlanFreeze(
            starts_at=clock.now() - timedelta(days=1),
            ends_at=clock.now() + timedelta(days=9),
            blocks=["new_cases", "supplements"],
            reason={"nb": "Bytte", "nn": "Byte", "en": "Change"},
        ),
        ADMINISTRATOR,
    )
    unknown = AppealDecision(case_id=case.case_id, text="Uenig", document_ids=["unheard"])
    assert desk.refused(unknown, FIRM).code == "DocumentNotReady"
    assert desk.look(case).status == "refused", "nothing was half done"
    known = unknown.model_copy(update={"document_ids": [desk.uploaded(case)]})
    assert desk.ask(known, FIRM).status == "appealed"


def _as_case(desk: Desk, decided: CaseView) -> CaseView:
    case = desk.submitted("KLAGE", followed_case=decided.number)
    return desk.ask(AssignCase(case_id=case.case_id), CASEWORKER)


def test_appeal_submitted_as_a_case_also_updates_the_decided_case(desk: Desk) -> None:
    decided = desk.decided()
    klage = _as_case(desk, decided)
    seen = desk.look(decided)
    assert (seen.status, seen.waiting_on) == ("appealed", "utility")
    assert seen.expected_by == klage.expected_by, "one appeal, one date"
    assert desk.told("case_followed") == [], "the appeal is told of instead"
    assert seen.appeal is not None
    assert (seen.appeal.case_id, seen.appeal.case_number) == (klage.case_id, klage.number)
    assert seen.appeal.text
    assert desk.told("case_appealed")[0]["case_id"] == decided.case_id
    without = desk.refused(SendOnAppeal(case_id=klage.case_id), CASEWORKER)
    assert without.facts["reason"] == "not_prepared"
    assert reasons(desk.look(klage, CASEWORKER))["send_on_appeal"] is not None
    sent = _sent_on(desk, klage)
    assert (sent.status, sent.expected_by) == ("appealed", None)
    after = desk.look(decided)
    assert after.appeal is not None
    assert (after.appeal.state, after.expected_by) == ("sent_on", None)
    assert desk.look(klage).appeal == after.appeal
    upheld = desk.ask(UpholdDecision(case_id=klage.case_id, reason="Nemnda er enig"), CASEWORKER)
    assert (upheld.status, desk.look(decided).status) == ("closed", "refused")
    both = [told["case_id"] for told in desk.told("appeal_handled")]
    assert both == [klage.case_id, decided.case_id] * 2


def test_appeal_case_can_overturn_the_decision_be_rejected_or_be_withdrawn(desk: Desk) -> None:
    overturned, rejected, withdrawn = (desk.decided() for _ in range(3))
    klage = _as_case(desk, overturned)
    done = desk.ask(OverturnDecision(case_id=klage.case_id, reason=REASON), APPROVER)
    again = desk.look(overturned)
    assert (done.status, again.status, again.decision) == ("closed", "in_progress", None)
    klage = _as_case(desk, rejected)
    done = desk.ask(RejectAppeal(case_id=klage.case_id, reason="Ikke part"), APPROVER)
    assert (done.status, desk.look(rejected).status) == ("dismissed", "refused")
    klage = _as_case(desk, withdrawn)
    done = desk.ask(WithdrawCase(case_id=klage.case_id), FIRM)
    assert (done.status, desk.look(withdrawn).status) == ("withdrawn", "refused")


def test_late_appeal_case_must_be_admitted_on_the_decided_case(desk: Desk) -> None:
    decided = desk.decided()
    desk.later(days=60)
    klage = _as_case(desk, decided)
    prepare = PrepareAppeal(case_id=klage.case_id, letter=LETTER, reason=REASON)
    assert desk.refused(prepare, CASEWORKER).facts == {"state": "late"}
    assert desk.look(klage).status == "in_progress", "neither of the two moved"
    desk.ask(AdmitAppeal(case_id=decided.case_id, reason="Unnskyldelig"), APPROVER)
    assert _sent_on(desk, klage).status == "appealed"


def test_cover_letter_includes_the_appeal_and_a_second_letter_replaces_it(desk: Desk) -> None:
    decided = desk.decided()
    klage = _as_case(desk, decided)
    prepare = PrepareAppeal(case_id=klage.case_id, letter=LETTER, reason=REASON)
    desk.ask(prepare, CASEWORKER)
    desk.ask(prepare.model_copy(update={"reason": "Bedre sagt"}), CASEWORKER)
    first, second = desk.told("appeal_prepared")
    assert (first["again"], second["again"]) == (False, True)
    about = desk.look(decided)
    assert about.appeal is not None
    assert (first["case_id"], first["text"]) == (klage.case_id, about.appeal.text)
    assert first["decided_at"] is not None
    assert about.appeal.reason == "Bedre sagt"


def test_an_appeal_does_not_stop_the_work(desk: Desk) -> None:
    """The permit remains valid during the appeal (forvaltningsloven section 42), and the work keeps
    its progress.
    """
    desk.at(MONDAY)
    case = _appealed(desk, desk.decided("RORM", "approved_with_conditions"))
    assert case.checklist.owed, "what is to be delivered can be read"
    assert "turn_on" in case.order_kinds
    desk.ask(ordering(case), FIRM)
    started = desk.ask(ReportStart(case_id=case.case_id), FIRM)
    assert (started.status, started.waiting_on) == ("appealed", "utility")
    item = started.checklist.owed[0].item
    desk.ask(DeliverItem(case_id=case.case_id, item=item, text="På papir"), FIRM)
    desk.ask(CheckItem(case_id=case.case_id, item=item, approved=True), CASEWORKER)
    stands = desk.ask(RejectAppeal(case_id=case.case_id, reason="For sent"), APPROVER)
    assert (stands.status, stands.waiting_on) == ("under_construction", "nobody")
    assert item not in [each.item for each in stands.checklist.owed]


def test_refused_work_cannot_start_during_an_appeal(desk: Desk) -> None:
    case = _appealed(desk, desk.decided())
    assert case.checklist.items == []
    assert desk.refused(ReportStart(case_id=case.case_id), FIRM).code == "ActionNotOpen"


def test_participating_firm_cannot_appeal_for_the_applicant(desk: Desk) -> None:
    decided = desk.decided(outcome="approved")
    joined(desk, decided, "contribute")
    theirs = desk.draft("KLAGE", PRO, followed_case=decided.number)
    assert desk.refused(SubmitCase(case_id=theirs.case_id), PRO).code == "NotYourPart"
    seen = desk.look(decided)
    assert (seen.status, seen.appeal) == ("approved", None)
