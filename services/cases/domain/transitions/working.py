"""Transitions after approval: orders, start of work, completion and final documentation."""

from __future__ import annotations

from dataclasses import replace

from services.cases.domain.transitions.base import (
    APPEALED_OR_CLOSED,
    APPROVED,
    BUILDING,
    IN_FORCE,
    TO_BE_BUILT,
    Transition,
)

DELIVER_DOCUMENTATION = Transition(
    "deliver_final_documentation",
    ("documentation_returned",),
    "completion_reported",
    "firm",
    "DocumentationDelivered",
    guards=("may_build", "supplements_open", "documentation_unsent", "documentation_complete"),
)

WORKING: tuple[Transition, ...] = (
    Transition(
        "order_work",
        (*APPROVED, *BUILDING),
        None,
        "firm",
        "OrderPlaced",
        guards=(
            "may_answer",
            "firm_approved",
            "work_follows",
            "orders_not_held",
            "orders_offered",
            "orders_open",
        ),
        optional=True,
        beside_appeal=True,
    ),
    Transition(
        "order_work",
        APPEALED_OR_CLOSED,
        None,
        "firm",
        "OrderPlaced",
        guards=("may_answer", "water_left_off", "firm_approved", "orders_offered", "orders_open"),
        optional=True,
    ),
    Transition(
        "report_start",
        APPROVED,
        "under_construction",
        "firm",
        "WorkStarted",
        guards=("may_build", "work_follows", "work_not_started", "not_held", "orders_placed"),
        optional=True,
        beside_appeal=True,
    ),
    Transition(
        "deliver_item",
        (*APPROVED, *BUILDING),
        None,
        "firm",
        "ItemDelivered",
        guards=("may_build", "work_follows"),
        optional=True,
        beside_appeal=True,
    ),
    Transition(
        "check_item",
        (*APPROVED, *BUILDING),
        None,
        "staff",
        "ItemChecked",
        guards=("checks_documentation", "work_follows"),
        optional=True,
        internal=True,
        beside_appeal=True,
    ),
    Transition(
        "deliver_completion",
        TO_BE_BUILT,
        "completion_reported",
        "firm",
        "CompletionReported",
        guards=("may_build", "work_follows", "not_held", "supplements_open"),
        optional=True,
    ),
    Transition(
        "approve_documentation",
        ("completion_reported",),
        "closed",
        "staff",
        "DocumentationApproved",
        guards=("handles_cases", "documentation_complete"),
        asks=("objections", "open_question", "left_by_completing"),
        clock="stop",
    ),
    Transition(
        "return_documentation",
        ("completion_reported",),
        "documentation_returned",
        "staff",
        "DocumentationReturned",
        guards=("handles_cases",),
    ),
    *(
        Transition(
            "undo_work_report",
            tuple(each for each in BUILDING if each != status),
            status,
            "staff",
            "CaseReopened",
            guards=("handles_cases",),
            outcome=status,
            optional=True,
        )
        for status in TO_BE_BUILT
    ),
    DELIVER_DOCUMENTATION,
    replace(DELIVER_DOCUMENTATION, sources=("completion_reported",), optional=True),
    Transition("remind_of_work", TO_BE_BUILT, None, "system", "WorkReminded", optional=True),
    Transition(
        "remind_of_documentation",
        ("completion_reported", "documentation_returned"),
        None,
        "system",
        "DocumentationReminded",
        optional=True,
    ),
)

DUTIES: tuple[Transition, ...] = (
    Transition(
        "answer_duty",
        IN_FORCE,
        None,
        "firm",
        "DutyAnswered",
        guards=("may_build", "duties_open"),
        optional=True,
    ),
    Transition(
        "remind_of_duty",
        IN_FORCE,
        None,
        "system",
        "DutyReminded",
        guards=("duties_open",),
        optional=True,
    ),
)
"""Transitions for permit obligations, which continue after the case has ended."""

ACCEPTING = Transition(
    "accept_notice",
    ("received", "in_progress"),
    "approved",
    "staff",
    "NoticeAccepted",
    guards=("handles_cases", "work_follows"),
    asks=("objections", "open_question", "dispensation"),
    clock="stop",
    optional=True,
)
"""The transition that acknowledges a notice, which needs no decision, so that the work may
start.
"""

ACCEPTING_BY_RULE = replace(ACCEPTING, sources=("received",), by="system", guards=("work_follows",))
"""Automatic acceptance, which is possible only until a caseworker takes the case."""

REPORTED_DONE: tuple[Transition, ...] = (
    Transition(
        "deliver_completion",
        ("approved",),
        "completion_reported",
        "system",
        "NoticeAccepted",
        optional=True,
    ),
    Transition(
        "approve_documentation",
        ("completion_reported",),
        "closed",
        "system",
        "DocumentationApproved",
        guards=("documentation_complete",),
        clock="stop",
        optional=True,
    ),
    Transition(
        "return_documentation",
        ("closed",),
        "documentation_returned",
        "system",
        "DocumentationReturned",
        optional=True,
    ),
)
"""The transitions that close an accepted notice of finished work, and that reopen it if inspection
then rejects its documentation.
"""
