"""The rules of case handling, written out here and not derived from the lifecycle tables."""

from __future__ import annotations

from dataclasses import replace
from typing import get_args

import pytest

from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.types.enums import Status
from services.cases.domain import lifecycle
from services.chassis.messages import Refusal
from tests.unit.cases.guard_contexts import closed, open_context

KINDS = ("decision", "notice", "statement", "appeal")
PERMITTED = {"approved", "approved_with_conditions"}
DECIDED = PERMITTED | {"refused", "dismissed"}
AT_WORK = {"under_construction", "completion_reported", "documentation_returned"}
UNDECIDED = {"received", "in_progress", "information_requested", "supplemented"}


def offered(kind, status, side, **facts):
    """Return the names of the actions that a side is offered, whether enabled or not."""
    context = replace(open_context(kind, status, side), **facts)
    return {action.name for action in lifecycle.available_actions(context)}


def statuses_with(action, kind, side):
    return {status for status in get_args(Status) if action in offered(kind, status, side)}


@pytest.mark.parametrize(
    ("side", "action", "statuses"),
    [
        ("firm", "submit", {"draft"}),
        ("firm", "withdraw", {"draft", "submitted", "awaiting_approval", *UNDECIDED}),
        ("firm", "supplement", {"awaiting_approval", *UNDECIDED, *PERMITTED, *AT_WORK}),
        ("staff", "reverse_decision", {*DECIDED, *AT_WORK, "closed"}),
        ("firm", "appeal", {*DECIDED, *AT_WORK, "closed"}),
        ("firm", "report_start", PERMITTED),
        ("firm", "deliver_completion", {*PERMITTED, "under_construction"}),
        ("staff", "request_information", {"in_progress", "supplemented"}),
        ("staff", "propose_decision", {"in_progress"}),
        ("staff", "decide", {"awaiting_approval"}),
        ("staff", "close_unanswered", {"information_requested"}),
        ("staff", "approve_documentation", {"completion_reported"}),
        ("staff", "close", {*DECIDED, *AT_WORK}),
        ("staff", "accept_notice", set()),
        ("system", "lapse", PERMITTED),
        ("system", "expire", {"draft"}),
    ],
)
def test_an_application_allows_an_action_for_one_side_in_these_statuses(side, action, statuses):
    for anyone in ("firm", "staff", "system"):
        assert statuses_with(action, "decision", anyone) == (statuses if anyone == side else set())


def test_only_a_notice_is_accepted_without_a_decision_and_by_rule_only_until_assigned():
    assert statuses_with("accept_notice", "notice", "staff") == {"received", "in_progress"}
    assert statuses_with("accept_notice", "notice", "system") == {"received"}
    for kind in ("statement", "appeal"):
        assert statuses_with("accept_notice", kind, "staff") == set()


def test_a_statement_is_neither_decided_nor_appealed_nor_built():
    assert statuses_with("decide", "statement", "staff") == set()
    assert statuses_with("appeal", "statement", "firm") == set()
    assert statuses_with("order_work", "statement", "firm") == set()


@pytest.mark.parametrize("kind", KINDS)
def test_staff_cannot_touch_a_draft_and_a_firm_cannot_revive_an_ended_case(kind):
    assert offered(kind, "draft", "staff") == set()
    for status in ("withdrawn", "closed_unanswered", "lapsed"):
        assert offered(kind, status, "firm") == set()


def test_permitted_work_goes_on_during_an_appeal_but_refused_work_does_not():
    work = {"report_start", "deliver_item"}
    assert work <= offered("decision", "appealed", "firm", status_before="approved")
    assert not work & offered("decision", "appealed", "firm", status_before="refused")


def test_a_freeze_does_not_block_an_appeal():
    frozen = closed("new_cases_open", open_context("appeal", "draft", "firm"))
    assert lifecycle.choose(frozen, "submit").target == "submitted"


def test_an_action_outside_its_status_is_refused_with_that_status():
    with pytest.raises(ActionNotOpen) as refusal:
        lifecycle.choose(open_context("decision", "received", "staff"), "decide", "approved")
    assert refusal.value.facts == {"action": "decide", "status": "received", "reason": "status"}


@pytest.mark.parametrize(
    ("step", "clock"),
    [
        ("system: submitted receive -> received", "start"),
        ("staff: in_progress request_information minor -> information_requested", "pause"),
        ("staff: in_progress request_information major -> information_requested", "reset"),
        ("firm: information_requested supplement complete -> supplemented", "resume"),
        ("firm: information_requested supplement partial -> information_requested", "untouched"),
        ("firm: in_progress supplement free -> in_progress", "untouched"),
        ("staff: in_progress propose_decision -> awaiting_approval", "untouched"),
        ("staff: awaiting_approval decide refused -> refused", "stop"),
        ("firm: in_progress withdraw -> withdrawn", "stop"),
        ("firm: refused appeal -> appealed", "start"),
        ("staff: appealed send_on_appeal -> appealed", "release"),
        ("firm: appealed withdraw_appeal refused -> refused", "stop"),
        ("staff: appealed overturn_decision -> in_progress", "start"),
        ("staff: withdrawn reopen -> in_progress", "start"),
        ("staff: closed reopen approved -> approved", "untouched"),
    ],
)
def test_a_step_leads_to_its_status_and_moves_the_processing_clock(step, clock):
    side, status, *action, _, target = step.replace(":", "").split()
    move = lifecycle.choose(open_context("decision", status, side), *action)
    assert (move.target or status, move.clock) == (target, clock)


BLOCKED_BY = {
    "firm: draft submit": (
        "may_write firm_approved profession_allowed qualified utility_open type_open type_current"
        " new_cases_open form_complete"
    ),
    "firm: information_requested supplement complete": "may_answer supplements_open",
    "firm: in_progress supplement free": "may_answer firm_approved supplements_open",
    "firm: approved order_work": "may_answer firm_approved work_follows orders_open",
    "firm: closed order_work": "water_left_off",
    "firm: approved report_start": "may_build work_not_started orders_placed",
    "firm: documentation_returned deliver_final_documentation": (
        "documentation_unsent documentation_complete"
    ),
    "firm: closed answer_duty": "may_build duties_open",
    "firm: refused appeal": "may_write may_appeal",
    "staff: in_progress propose_decision": "is_caseworker",
    "staff: awaiting_approval decide approved": "is_approver not_own_proposal",
    "staff: approved correct_decision": "is_approver decided",
    "staff: in_progress extend": "handles_cases limit_running",
    "staff: information_requested close_unanswered": (
        "no_time_request no_open_question closing_announced"
    ),
    "staff: approved check_item": "checks_documentation",
    "staff: completion_reported approve_documentation": "documentation_complete",
    "staff: under_construction close": "documentation_complete",
    "staff: withdrawn reopen": "is_approver",
    "staff: appealed send_on_appeal": (
        "appeal_here_alone appeal_here appeal_admitted appeal_prepared"
    ),
    "staff: appealed overturn_decision": "is_approver appeal_admitted",
    "system: approved lapse": "work_not_started lapse_due",
    "system: draft expire": "draft_expired",
}
"""The conditions of a step on an application. `guard_contexts.closed` breaks each in turn."""


@pytest.mark.parametrize("step", BLOCKED_BY)
def test_a_step_is_refused_and_disabled_unless_all_its_conditions_hold(step):
    side, status, action, *outcome = step.replace(":", "").split()
    context = open_context("decision", status, side)
    lifecycle.ensure_open(context, action)
    for condition in BLOCKED_BY[step].split():
        broken = closed(condition, context)
        with pytest.raises(Refusal):
            lifecycle.choose(broken, action, *outcome)
        [shown] = [each for each in lifecycle.available_actions(broken) if each.name == action]
        assert (shown.enabled, bool(shown.reason)) == (False, True), condition


@pytest.mark.parametrize(
    ("action", "appeal"), [(("admit_appeal",), "late"), (("uphold_decision", "refused"), "sent_on")]
)
def test_an_appeal_is_admitted_only_if_late_and_upheld_only_after_it_is_sent_on(action, appeal):
    in_time = open_context("decision", "appealed", "staff")
    lifecycle.choose(replace(in_time, appeal=appeal), *action)
    with pytest.raises(Refusal):
        lifecycle.choose(in_time, *action)
