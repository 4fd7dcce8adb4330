"""Registry of lifecycle guards: named pure functions that return an error if a transition is not
allowed.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from services.cases.contract.completion_errors import DocumentationIncomplete
from services.cases.contract.errors import (
    ActionNotOpen,
    AppealElsewhere,
    ClosingNotAnnounced,
    DraftOutdated,
    FirmNotApproved,
    FormIncomplete,
    IntakeFrozen,
    LimitPassed,
    NotForYourProfession,
    NothingToAppeal,
    OwnProposal,
    QualificationMissing,
    TypeNotOpen,
)
from services.cases.contract.freeze_errors import UtilityNotOpen
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.readers import FIRM_CORRESPONDENTS, FIRM_WRITERS
from services.cases.contract.types.enums import AppealState, Switch
from services.cases.contract.types.forms import FieldProblem
from services.cases.contract.types.parties import Standing
from services.cases.domain.guard_context import GuardContext
from services.chassis.messages import FieldError, Refusal, RoleMissing

Check = Callable[[GuardContext], Refusal | None]


@dataclass(frozen=True)
class Guard:
    """A precondition of a transition; `reason` is the message code shown beside the disabled
    button.
    """

    reason: str
    refusal: Check


def _role(*roles: str) -> Guard:
    def check(context: GuardContext) -> Refusal | None:
        return None if context.actor.has(*roles) else RoleMissing(needs=list(roles))

    return Guard("role_missing", check)


_HANDLES_CASES = _role("caseworker", "approver")


def _firm_role(*standings: Standing, roles: Sequence[str] = FIRM_WRITERS) -> Guard:
    """Build a guard that requires one of `roles`, and one of the given relationships to the
    case.
    """
    role = _role(*roles)

    def check(context: GuardContext) -> Refusal | None:
        if context.on_behalf:
            return _HANDLES_CASES.refusal(context)
        if context.standing not in standings:
            return NotYourPart(standing=context.standing)
        return role.refusal(context)

    return Guard(role.reason, check)


def _requires(fact: Callable[[GuardContext], object], action: str, reason: str) -> Guard:
    """Build a guard that refuses with ActionNotOpen unless the fact holds."""

    def check(context: GuardContext) -> Refusal | None:
        if fact(context):
            return None
        return ActionNotOpen(action=action, status=context.status, reason=reason)

    return Guard(reason, check)


def _firm_approved(context: GuardContext) -> Refusal | None:
    approved = context.actor.firm_approved or context.on_behalf
    return None if approved and not context.restrictions.firm_stopped else FirmNotApproved()


def _profession_allowed(context: GuardContext) -> Refusal | None:
    if context.actor.professions.isdisjoint(context.professions):
        return NotForYourProfession(professions=sorted(context.professions))
    return None


def _qualified(context: GuardContext) -> Refusal | None:
    lacking = [need for need in context.qualifications if not _has_qualification(context, need)]
    return QualificationMissing(needs=lacking) if lacking else None


def _has_qualification(context: GuardContext, need: str | Sequence[str]) -> bool:
    alternatives = [need] if isinstance(need, str) else need
    return not context.actor.qualifications.isdisjoint(alternatives)


def _type_open(context: GuardContext) -> Refusal | None:
    opened = context.opens_at is None or context.opens_at <= context.at
    if opened and (context.closes_at is None or context.at < context.closes_at):
        return None
    return TypeNotOpen(
        opens_at=context.opens_at.isoformat() if context.opens_at else None,
        closes_at=context.closes_at.isoformat() if context.closes_at else None,
    )


def _type_current(context: GuardContext) -> Refusal | None:
    """Require a draft to use the current case type version; submitted cases keep their version."""
    return DraftOutdated(version=context.replaced_by) if context.replaced_by else None


def _utility_open(context: GuardContext) -> Refusal | None:
    """Require that the utility's go-live time has passed."""
    opens_at = context.restrictions.utility_opens_at
    if opens_at is None or opens_at <= context.at:
        return None
    return UtilityNotOpen(opens_at=opens_at.isoformat())


def _unfrozen(switch: Switch) -> Check:
    """Build a check that no freeze blocks the action; urgent cases are exempt."""

    def check(context: GuardContext) -> Refusal | None:
        if context.urgent:
            return None
        until = context.restrictions.frozen_until.get(switch)
        return IntakeFrozen(ends_at=until.isoformat(), blocks=switch) if until else None

    return check


def _form_complete(context: GuardContext) -> Refusal | None:
    if not context.problems:
        return None
    return FormIncomplete(errors=[_error(problem) for problem in context.problems])


def _error(problem: FieldProblem) -> FieldError:
    facts = {**problem.facts, "step": problem.step}
    return FieldError(field=problem.field, code=problem.code, facts=facts)


def _not_own_proposal(context: GuardContext) -> Refusal | None:
    """Enforce the four-eyes principle, unless the utility has waived it for the case type."""
    is_own = context.proposed_by == context.actor.user_id
    return OwnProposal() if is_own and not context.may_decide_alone else None


def _limit_running(context: GuardContext) -> Refusal | None:
    return None if context.expected_by else LimitPassed()


def _closing_announced(context: GuardContext) -> Refusal | None:
    """Require that the firm was warned of the closing and that the notice period has ended."""
    if context.closes_after is not None and context.closes_after <= context.at:
        return None
    after = context.closes_after.isoformat() if context.closes_after else None
    return ClosingNotAnnounced(closes_after=after)


def _may_appeal(context: GuardContext) -> Refusal | None:
    return None if context.may_appeal else NothingToAppeal()


def _decided(context: GuardContext) -> Refusal | None:
    """Require a decision on the case; an acknowledged notice has none."""
    if context.may_appeal:
        return None
    return ActionNotOpen(action="correct_decision", status=context.status, reason="no_decision")


def _appeal(*states: AppealState) -> Check:
    """Build a check that the appeal is in one of `states`.

    A separate appeal case passes if it is not linked to the case whose decision it contests.
    """

    def check(context: GuardContext) -> Refusal | None:
        return None if context.appeal in {None, *states} else AppealElsewhere(state=context.appeal)

    return check


def _within_a_year(context: GuardContext) -> Refusal | None:
    """Forvaltningsloven section 31 forbids admitting a late appeal after that."""
    if not context.is_decision_old:
        return None
    return ActionNotOpen(action="admit_appeal", status=context.status, reason="over_a_year")


def _appeal_prepared(context: GuardContext) -> Refusal | None:
    """Require the letter to the appeal body, unless the appeal is not linked to the case whose
    decision it contests.
    """
    if context.appeal is None or context.appeal_prepared:
        return None
    return ActionNotOpen(action="send_on_appeal", status=context.status, reason="not_prepared")


def _no_separate_appeal_case(context: GuardContext) -> Refusal | None:
    """Block appeal actions on the decided case while the appeal has its own open case."""
    return AppealElsewhere(state=context.appeal) if context.appeal_case_open else None


def _documentation_complete(context: GuardContext) -> Refusal | None:
    owed = context.documentation_owed
    return DocumentationIncomplete(items=list(owed)) if owed else None


def _lapse_due(context: GuardContext) -> Refusal | None:
    if context.lapses_at is not None and context.lapses_at <= context.at:
        return None
    return ActionNotOpen(action="lapse", status=context.status, reason="not_yet")


def _draft_expired(context: GuardContext) -> Refusal | None:
    if context.expires_at is not None and context.expires_at <= context.at:
        return None
    return ActionNotOpen(action="expire", status=context.status, reason="not_yet")


GUARDS: dict[str, Guard] = {
    "may_write": _firm_role("applicant"),
    "may_answer": _firm_role("applicant", "contribute"),
    "may_build": _firm_role("applicant", "contribute", roles=FIRM_CORRESPONDENTS),
    "is_caseworker": _role("caseworker"),
    "is_approver": _role("approver"),
    "handles_cases": _HANDLES_CASES,
    "is_persons": _requires(lambda x: x.is_persons, "cancel_registration", "has_firm"),
    "not_fulfilled": _requires(lambda x: x.stage != "fulfilled", "reopen", "fulfilled"),
    "never_decided": _requires(
        lambda x: not x.has_earlier_decision, "cancel_registration", "was_decided"
    ),
    "checks_documentation": _role("caseworker", "approver", "zone_operator"),
    "firm_approved": Guard("firm_not_approved", _firm_approved),
    "profession_allowed": Guard("profession_not_allowed", _profession_allowed),
    "qualified": Guard("qualification_missing", _qualified),
    "type_open": Guard("type_not_open", _type_open),
    "type_current": Guard("draft_outdated", _type_current),
    "utility_open": Guard("utility_not_open", _utility_open),
    "new_cases_open": Guard("intake_frozen", _unfrozen("new_cases")),
    "supplements_open": Guard("intake_frozen", _unfrozen("supplements")),
    "orders_open": Guard("intake_frozen", _unfrozen("orders")),
    "form_complete": Guard("form_incomplete", _form_complete),
    "not_own_proposal": Guard("own_proposal", _not_own_proposal),
    "limit_running": Guard("limit_passed", _limit_running),
    "no_time_request": _requires(
        lambda x: not x.time_requested, "close_unanswered", "time_requested"
    ),
    "no_open_question": _requires(lambda x: not x.question, "close_unanswered", "question_open"),
    "closing_announced": Guard("closing_not_announced", _closing_announced),
    "decided": Guard("no_decision", _decided),
    "may_appeal": Guard("nothing_to_appeal", _may_appeal),
    "appeal_here_alone": Guard("appeal_has_case", _no_separate_appeal_case),
    "within_a_year": Guard("over_a_year", _within_a_year),
    "appeal_late": Guard("appeal_not_late", _appeal("late")),
    "appeal_here": Guard("appeal_sent_on", _appeal("in_time", "late", "admitted")),
    "appeal_admitted": Guard("appeal_late", _appeal("in_time", "admitted", "sent_on")),
    "appeal_prepared": Guard("appeal_not_prepared", _appeal_prepared),
    "appeal_sent_on": Guard("appeal_not_sent_on", _appeal("sent_on")),
    "work_not_started": _requires(lambda x: not x.started, "report_start", "already_started"),
    "only_accepted": _requires(lambda x: x.only_accepted, "reopen_notice", "nothing_to_undo"),
    "orders_offered": _requires(lambda x: x.orders_offered, "order_work", "orders_off"),
    "orders_placed": _requires(lambda x: not x.orders_first, "report_start", "order_first"),
    "water_left_off": _requires(lambda x: x.water_left_off, "order_work", "water_is_on"),
    "work_follows": _requires(lambda x: x.work_follows, "work", "no_work"),
    "documentation_unsent": _requires(
        lambda x: not x.documentation_sent, "deliver_final_documentation", "documentation_sent"
    ),
    "documentation_complete": Guard("documentation_incomplete", _documentation_complete),
    "duties_open": _requires(lambda x: x.duties_open, "answer_duty", "no_duties"),
    "held": _requires(
        lambda x: x.stage == "held" or x.has_refusal, "release_hold", "nothing_to_undo"
    ),
    "not_held": _requires(lambda x: x.stage != "held", "work", "held"),
    "orders_not_held": _requires(lambda x: x.stage != "held" or x.water_left_off, "work", "held"),
    "permit_runs": _requires(
        lambda x: x.stage not in ("replaced", "ended") and (x.is_lasting or x.duties_open),
        "end_permit",
        "no_permit",
    ),
    "ended_by_staff": _requires(lambda x: x.ended_by_staff, "restore_permit", "nothing_to_undo"),
    "not_closed_by_ending": _requires(lambda x: not x.closed_by_ending, "reopen", "permit_ended"),
    "reversal_announced": _requires(
        lambda x: x.reversal_announced, "drop_reversal", "nothing_to_undo"
    ),
    "lapse_due": Guard("not_yet", _lapse_due),
    "draft_expired": Guard("not_yet", _draft_expired),
}


def first_failing_guard(
    names: tuple[str, ...], context: GuardContext
) -> tuple[str, Refusal] | None:
    """Return the reason code and error of the first failing guard; None if all pass."""
    for name in names:
        refusal = GUARDS[name].refusal(context)
        if refusal is not None:
            return GUARDS[name].reason, refusal
    return None
