"""A case together with its type and the context that the lifecycle guards evaluate."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from functools import cached_property
from itertools import takewhile
from typing import Self

from services.cases.case.after_approval import AfterApproval
from services.cases.case.form_problems import find_problems
from services.cases.catalogue.approval import approval_of, work_for
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.comparison import requires_renewal
from services.cases.catalogue.corrections import correction_of, effect_of
from services.cases.contract.types.approvals import Approval
from services.cases.contract.types.completion import WorkTerms
from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import Effect, OrderKind, Texts
from services.cases.contract.types.parties import ClientView
from services.cases.contract.types.registration import Registration
from services.cases.domain import lifecycle
from services.cases.domain.deadlines import draft_expires_at, local_day
from services.cases.domain.guard_context import FirmRestrictions, GuardContext
from services.cases.domain.order_moves import ABANDONED
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import APPROVED, IN_FORCE
from services.cases.model import Case, CaseHistory
from services.cases.store import (
    access,
    case_types,
    cases,
    firm_requests,
    freezes,
    letters,
    submissions,
    utility_rules,
)
from services.cases.store.identity import STOPPED
from services.chassis.db.work import Work, once_per_read
from services.chassis.messages import Actor


class GuardedCase:
    """A case row with lazily loaded related data and its guard context."""

    def __init__(self, work: Work, row: Case, *, actor: Actor | None = None) -> None:
        self.work, self.row = work, row
        self.actor = actor or work.actor
        self._named: dict[str, Case | None] = {}
        self._main: dict[str, Case | None] = {}
        self.urgent_order = False
        """Whether the order being placed is urgent, even if the case is not."""
        self.registered: Registration | None = None
        """Set while staff register one of the applicant's actions."""

    @classmethod
    def load(cls, work: Work, case_id: str) -> Self:
        """Load a case for reading.

        Raises CaseNotFound if it is missing or hidden from the actor.
        """
        return cls(work, cases.get(work, case_id))

    @property
    def client(self) -> ClientView | None:
        """Who the work is for: the form's client, or else the person that a firm took over from."""
        return self.type.client(self.row.form) or self.row.first_applicant

    @property
    def by_firm(self) -> bool:
        """Whether the actor is a firm user."""
        return self.actor.audience == "contractor"

    @property
    def context(self) -> GuardContext:
        """The guard context: `stored_context` updated with the row's current values."""
        row, stored = self.row, self.stored_context
        own_appeal = row.appeal.state if row.appeal else None
        proposed_by = row.proposal.proposed_by if row.proposal else None
        is_own = proposed_by is not None and proposed_by.person_id == self.actor.user_id
        context = replace(
            stored,
            status=row.status,
            stage=row.stage,
            on_behalf=self.registered is not None,
            has_earlier_decision=bool(row.earlier_decisions),
            is_persons=row.applicant.is_person,
            proposed_by=proposed_by.person_id if proposed_by else None,
            may_decide_alone=is_own and self.may_be_decided_alone,
            expected_by=row.expected_by,
            may_appeal=row.may_be_appealed,
            is_decision_old=row.is_decision_old(self.work.now),
            status_before=row.work_status if row.status == "appealed" else None,
            appeal=stored.appeal if row.lifecycle == "appeal" else own_appeal,
            appeal_prepared=stored.appeal_prepared or bool(row.appeal and row.appeal.prepared_at),
            reversal_announced=bool(row.decision and row.decision.reversal),
            urgent=stored.urgent or self.urgent_order,
            only_accepted=self.actor.audience == "operator" and self._is_only_accepted(),
        )
        return self.after_approval.add_to(context) if row.status in IN_FORCE else context

    @cached_property
    def stored_context(self) -> GuardContext:
        """The part of the guard context that needs database queries, loaded once."""
        row, work, by_firm = self.row, self.work, self.by_firm
        appealed = self.find_appealed_case()
        its_appeal = appealed.appeal if appealed else None
        newer = self.newer_type if by_firm else None
        definition = self.type.definition
        problems = find_problems(self) if by_firm and row.status == "draft" else []
        urgent = self.type.is_urgent(row.form)
        restrictions = (
            freezes.find_hindrances(work, row, self.actor, self.related)
            if by_firm
            else FirmRestrictions(firm_stopped=self._is_firm_stopped())
        )
        return GuardContext(
            actor=self.actor,
            at=work.now,
            lifecycle=row.lifecycle,
            status=row.status,
            professions=frozenset(definition.professions),
            qualifications=definition.qualifications,
            opens_at=definition.opens_at,
            closes_at=definition.closes_at,
            replaced_by=newer.definition.version
            if newer and requires_renewal(self.type, newer)
            else None,
            standing=access.access_level_of(row, self.actor),
            urgent=urgent,
            work_follows=self.work_terms is not None,
            restrictions=restrictions,
            problems=tuple(problems),
            appeal=its_appeal.state if its_appeal else None,
            appeal_prepared=bool(its_appeal and its_appeal.prepared_at),
            appeal_case_open=row.status == "appealed" and self._has_open_appeal_case(),
            closes_after=None if by_firm else self._closes_after(),
            time_requested=not by_firm
            and row.status == "information_requested"
            and firm_requests.is_time_requested(work, row.id),
            question=row.asked_at is not None,
            expires_at=None if by_firm else draft_expires_at(row.updated_at, row.reminded_at),
        )

    @cached_property
    def related(self) -> cases.RelatedRows:
        """Which tables hold rows for the case, as of the first access or the last refresh."""
        return cases.find_related(self.work, self.row, self.actor)

    def refresh_related(self) -> None:
        """Load `related` again, including the rows that this transaction has added."""
        if self.work.session.autoflush:
            self.work.session.flush()
        self.related = cases.find_related(self.work, self.row, self.actor)

    @cached_property
    def type(self) -> CaseType:
        """The case type version that the case is pinned to."""
        return case_types.get(self.work.session, self.row.type, self.row.type_version)

    @cached_property
    def may_be_decided_alone(self) -> bool:
        """Whether an approver may decide their own proposal in a case of this type."""
        return self.row.type in utility_rules.get(self.work.session, self.row.utility).decide_alone

    @cached_property
    def newer_type(self) -> CaseType | None:
        """The current version of the case type if this is a draft on another version, else None."""
        row, own = self.row, self.type
        if row.status != "draft":
            return None
        newest = case_types.find_newest(self.work.session, row.utility, row.type, self.work.now)
        return None if newest is own else newest

    @cached_property
    def work_of_type(self) -> WorkTerms | None:
        """The terms of the case's own type version, or of the newest if that version has none."""
        row, work, terms = self.row, self.work, self.type.definition.work
        if terms is None and row.status != "draft":
            newest = case_types.find_newest(work.session, row.utility, row.type, work.now)
            terms = newest.definition.work if newest else None
        return terms

    @property
    def approval(self) -> Approval | None:
        """What approving the case means; None if nobody applies for anything, as in an appeal."""
        return _approval(self.work, self)

    @property
    def is_statement(self) -> bool:
        """Whether the case is answered with a statement, from which an application can continue."""
        approval = self.approval if self.row.decision else None
        return approval is not None and approval.meaning == "statement"

    @property
    def work_terms(self) -> WorkTerms | None:
        """The orders and final documentation that follow the approval; None if no work does."""
        return _work_terms(self.work, self)

    @property
    def duty_terms(self) -> list[DutyTerms]:
        """The obligations that come with the approval. A statement gives none."""
        terms, approval = self.work_of_type, self.approval
        is_binding = approval is not None and approval.meaning != "statement"
        return work_for(self.type, self.row.form, terms).duties if terms and is_binding else []

    @property
    def may_lapse(self) -> bool:
        """Whether the approval is a permit to build that shows no sign of being in use."""
        approval, form = self.approval, self.row.form
        if shipped := correction_of(self.type):
            approval = approval_of(shipped, form, self.work_of_type, self.had_come)
        if not (approval and approval.has_work and approval.meaning == "permit_to_build"):
            return False
        return not any(each.answered_at for each in self.after_approval.duties)

    @property
    def lapses_at(self) -> datetime | None:
        """When the approval lapses, unless the work has started."""
        return self.row.lapses_at if self.row.lapses_at and self.may_lapse else None

    @property
    def needs_decision(self) -> bool:
        """Whether the form asks for a dispensation."""
        return self.type.answers(self.row.form).get("needs_dispensation") is True

    def had_come(self, day: date, *, is_plan: bool = False) -> bool:
        """Return whether the day had come when the form was last sent.

        A planned day must have been over at the first submission.
        """
        sent_at = self.row.submitted_at
        if sent_at is None or is_plan:
            return sent_at is not None and day < local_day(sent_at)
        return day <= local_day(sent_at) or any(
            day <= local_day(each.at)
            for each in submissions.list_versions(self.work.session, self.row.id)
        )

    @property
    def appeal_body(self) -> Texts | None:
        """The decision's appeal body, or that of the type's newest version: the law can change."""
        row, work = self.row, self.work
        if row.decision and row.decision.appeal_body:
            return row.decision.appeal_body
        with work.session.no_autoflush:  # a cache miss must not write a half-changed case
            newest = case_types.find_newest(work.session, row.utility, row.type, work.now)
        return (newest or self.type).definition.appeal_body

    @property
    def order_kinds(self) -> list[OrderKind]:
        """The orderable kinds of work; only "turn_on" if ended work left the water off."""
        if self.row.status in IN_FORCE and self.after_approval.water_left_off:
            return ["turn_on"]
        kinds = terms.orders if (terms := self.work_terms) else []
        is_over = self.has_expired_by(local_day(self.work.now))
        return [each for each in kinds if not (is_over and each in ("connection", "tapping"))]

    def has_expired_by(self, day: date) -> bool:
        """Return whether a permit for a period has ended before the day."""
        last = self.approval.valid_until if self.approval else None
        return last is not None and last < day

    @property
    def is_unused(self) -> bool:
        """Whether the approval will lapse, since no start is reported and no work is ordered."""
        if not (self.lapses_at and self.row.work_status in APPROVED):
            return False
        return all(each.status in ABANDONED for each in self.after_approval.list_orders())

    @cached_property
    def after_approval(self) -> AfterApproval:
        """The post-approval state of the case."""
        return AfterApproval(self.work.session, self.row, lambda: self.work_terms)

    @property
    def can_be_appealed(self) -> bool:
        """Whether the case has a decision that can be appealed now."""
        as_applicant = replace(self.context, on_behalf=True)
        return self.row.may_be_appealed and lifecycle.is_open(as_applicant, "appeal")

    def find_named(self, number: str) -> Case | None:
        """Return the visible case with this number, caching the lookup."""
        if number not in self._named:
            self._named[number] = cases.find_by_number(self.work, number)
        return self._named[number]

    def find_followed_case(self) -> Case | None:
        """Return the visible case that the form refers to, or None."""
        number = self.row.form.get(self.type.case_field)
        return self.find_named(number) if number else None

    @property
    def effect(self) -> Effect | None:
        """What this case does to the case that its form names."""
        return effect_of(self.type)

    @property
    def main_case(self) -> GuardedCase | None:
        """The case that this submitted case has an effect on, without an access check."""
        row = self.row
        number = row.form.get(self.type.case_field) if row.submitted_at and self.effect else None
        if number and number not in self._main:
            self._main[number] = cases.find_named(self.work.session, row.utility, number)
        named = self._main[number] if number else None
        return (
            GuardedCase(self.work, named) if named and row.id in named.effects.followers else None
        )

    def find_appealed_case(self) -> Case | None:
        """Return the case whose pending appeal this case is, or None."""
        row = self.row
        decided = self.find_followed_case() if row.lifecycle == "appeal" else None
        if decided is None or decided.status != "appealed" or decided.appeal is None:
            return None
        return decided if decided.appeal.case_id == row.id else None

    def _is_only_accepted(self) -> bool:
        """Return whether this is an accepted notice on which the firm has reported no work since.

        A notice that no work follows is accepted by closing it.
        """
        row, work = self.row, self.work
        if row.lifecycle != "notice" or row.decision or row.status not in {"approved", "closed"}:
            return False
        if row.status == "approved":
            return True
        buffered = [
            each
            for each in work.pending.rows
            if isinstance(each, CaseHistory) and each.case_id == row.id
        ]
        history = [*cases.list_history(work.session, row.id), *buffered]
        since = takewhile(lambda step: step.status not in BEING_HANDLED, reversed(history))
        steps = [(step.action, step.is_applicants) for step in since]
        reported = {("report_start", True), ("deliver_completion", True)}
        accepting = "accept_notice" if self.work_terms else "close"
        return reported.isdisjoint(steps) and any(action == accepting for action, _by in steps)

    def _is_firm_stopped(self) -> bool:
        """Return whether staff are registering something for a firm that could not send it."""
        return bool(self.registered) and self.related.applicant_status in STOPPED

    def _has_open_appeal_case(self) -> bool:
        case_id = self.row.appeal.case_id if self.row.appeal else None
        if case_id is None:
            return False
        return cases.get_status(self.work.session, case_id) not in lifecycle.terminal("appeal")

    def _closes_after(self) -> datetime | None:
        if self.row.status != "information_requested":
            return None
        letter = letters.find_open(self.work.session, self.row.id)
        return letter.closing_announced_for if letter else None


@once_per_read
def _approval(_work: Work, case: GuardedCase) -> Approval | None:
    form, after = case.row.form, case.row.origin.is_after_the_work
    return approval_of(case.type, form, case.work_of_type, case.had_come, is_after_the_work=after)


@once_per_read
def _work_terms(_work: Work, case: GuardedCase) -> WorkTerms | None:
    terms, approval = case.work_of_type, case.approval
    has_work = approval is not None and approval.has_work
    return work_for(case.type, case.row.form, terms) if terms and has_work else None
