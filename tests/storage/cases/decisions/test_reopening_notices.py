"""A mistaken acceptance of a notice can be undone."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.completion import ApproveDocumentation
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.endings import CloseCase, ReopenNotice, ReportStart
from services.cases.contract.operations.feed import ReadFeed
from services.cases.contract.operations.fees import WaiveInvoiceLine
from services.cases.contract.types.case import CaseView
from tests.storage.cases.case_rules.test_acceptance import scan, submit_scanned, switch
from tests.storage.cases.completion.test_as_built_basis import complete
from tests.storage.cases.decisions.test_work_reported_done import accept
from tests.storage.cases.desk import Desk, reasons
from tests.storage.cases.fees.test_fees import EVERYTHING, lines, set_price
from tests.storage.cases.meter_forms import swap
from tests.storage.cases.ordering import MONDAY, ZONE, ordering
from tests.storage.cases.orders.test_water import shut_off
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM

CHARGE, CREDIT = ("case", 45_050), ("credit", -45_050)


@pytest.fixture(autouse=True)
def prices(desk: Desk) -> None:
    desk.at(MONDAY)
    for kind in ("VMAL", "VAKART"):
        set_price(desk, f"case:{kind}", 45_050)


def reopening(case: CaseView) -> ReopenNotice:
    return ReopenNotice(case_id=case.case_id, reason="Feil adresse")


def test_each_reopening_is_credited_and_each_acceptance_charged(desk: Desk) -> None:
    case = desk.submitted("VMAL", **swap())
    for _ in range(2):
        assert reasons(accept(desk, case))["reopen_notice"] is None
        case = desk.ask(reopening(case), CASEWORKER)
        assert (case.status, case.duties, case.started_at) == ("in_progress", [], None)
    assert accept(desk, case).completed
    assert lines(desk) == [CHARGE, CREDIT, CHARGE, CREDIT, CHARGE]
    event = desk.told("case_reopened")[-1]
    assert (event["acceptance_undone"], event["fee_credited"]) == (True, True)
    desk.swept("extend_feeds")
    assert [each.type for each in desk.ask(ReadFeed(), FIRM).items].count("case.reopened") == 2


def test_notice_that_is_accepted_by_closing_is_credited_too(desk: Desk) -> None:
    case = desk.submitted("VAKART")
    for move in (CloseCase(case_id=case.case_id), reopening(case), CloseCase(case_id=case.case_id)):
        desk.ask(move, CASEWORKER)
    assert lines(desk) == [CHARGE, CREDIT, CHARGE]


@pytest.mark.parametrize("by_firm", [True, False])
def test_reopened_notice_that_is_dropped_stays_free(desk: Desk, by_firm: bool) -> None:
    switch(desk)
    case = desk.ask(reopening(submit_scanned(desk)), CASEWORKER)
    assert (scan(desk, case).status, case.accepted_by_rule) == ("in_progress", None)
    if by_firm:
        desk.ask(WithdrawCase(case_id=case.case_id), FIRM)
    else:
        desk.ask(CloseCase(case_id=case.case_id), CASEWORKER)
    assert lines(desk) == [CHARGE, CREDIT]
    assert desk.refused(reopening(case), CASEWORKER).code == "ActionNotOpen"


def test_waived_fee_stays_waived(desk: Desk) -> None:
    case = accept(desk, desk.submitted("VMAL"))
    [line] = desk.ask(EVERYTHING, ADMINISTRATOR).items
    desk.ask(WaiveInvoiceLine(line_id=line.line_id, reason="Vår feil"), ADMINISTRATOR)
    accept(desk, desk.ask(reopening(case), CASEWORKER))
    assert (lines(desk), desk.told("case_reopened")[0]["fee_credited"]) == ([CHARGE, CREDIT], False)


def test_orders_and_access_to_pipes_end(desk: Desk) -> None:
    case = accept(desk, desk.submitted())
    desk.ask(ordering(case), FIRM)
    assert desk.look(case).sees_pipes
    assert desk.refused(reopening(case), ZONE).code == "RoleMissing"
    case = desk.look(desk.ask(reopening(case), CASEWORKER))
    assert (case.sees_pipes, [each.status for each in case.orders]) == (False, ["cancelled"])


def test_decided_started_or_documented_notice_is_not_reopened(desk: Desk) -> None:
    started, documented = (accept(desk, desk.submitted("VMAL")) for _ in range(2))
    desk.ask(ReportStart(case_id=started.case_id), FIRM)
    complete(desk, documented)
    desk.ask(ApproveDocumentation(case_id=documented.case_id), CASEWORKER)
    for case in (started, documented, desk.decided(outcome="approved")):
        assert desk.refused(reopening(case), CASEWORKER).code == "ActionNotOpen"


def test_notice_is_not_reopened_while_the_water_is_left_off(desk: Desk) -> None:
    case = accept(desk, desk.submitted())
    shut_off(desk, case)
    assert [each.code for each in desk.refused(reopening(case), CASEWORKER).errors] == ["water_off"]
