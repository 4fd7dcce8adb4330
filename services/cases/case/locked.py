"""State changes of a case, which update its status, history and processing-time clock and publish
events.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any, Self

from services.cases.case import (
    changes,
    deemed_grant,
    events,
    obligations,
    questions,
    step_records,
    turn,
    versions,
)
from services.cases.case.map_answers import with_map_answers
from services.cases.case.plugins import PLUGINS, Change
from services.cases.case.visible import VisibleCase
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.drafts import FilesRemoved
from services.cases.contract.events.parties import FirmReplaced
from services.cases.contract.events.routing import CaseRouted
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.readers import FIRM_WRITERS
from services.cases.contract.types.case import first_ahead
from services.cases.contract.types.enums import Status
from services.cases.domain import lifecycle
from services.cases.domain.deadlines import interim_due
from services.cases.domain.endings import EndingKind
from services.cases.domain.statuses import ENDED
from services.cases.domain.transitions.base import DECIDED, IN_FORCE, Transition
from services.cases.model import Case, CaseHistory
from services.cases.store import access, cases, clocks, documents, handling_rounds, identity, zones
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Event, Question
from services.chassis.norway import end_of_day
from services.chassis.text import clean_line

_SETTLES_QUESTION_TO_FIRM = frozenset({"supplemented", "statement_given", *DECIDED, *ENDED})
"""Statuses that show that the firm has answered, or that the utility needs no answer."""


class LockedCase(VisibleCase):
    """A case locked until the transaction ends; every change of a case goes through here."""

    last_step: CaseHistory
    """The history entry of the last `apply`."""
    _unpublished: tuple[CaseHistory, ...] = ()
    """The history entries that the next event carries to the journal."""

    def __init__(self, work: Work, row: Case, *, actor: Actor | None = None) -> None:
        work.refresh_now(row.updated_at)
        super().__init__(work, row, actor=actor)

    @classmethod
    def load(cls, work: Work, case_id: str) -> Self:
        """Lock a case for changing.

        Raises CaseNotFound if it is missing or hidden from the actor, and Outdated.
        """
        return cls.current(work, cases.lock(work, case_id))

    @classmethod
    def current(cls, work: Work, row: Case) -> Self:
        """Wrap a locked row that the actor may see. Raises Outdated."""
        work.checks.ensure_current(row.id, partial(versions.changes_since, work, row))
        return cls(work, row)

    @property
    def received_at(self) -> datetime:
        """When the applicant's action counts as received: now, or late on its day of receipt."""
        if self.registered is None:
            return self.work.now
        return min(self.work.now, end_of_day(self.registered.received_on) - timedelta(seconds=1))

    def ensure_open(self, action: str) -> None:
        """Check that `action` is allowed now, without performing it. Raises like `apply`."""
        lifecycle.ensure_open(self.context, action)

    def ensure_applicant(self) -> None:
        """Require a user of the applicant firm with write access, or staff who act for it.

        Raises NotYourPart, RoleMissing.
        """
        if self.registered:
            return
        standing = access.access_level_of(self.row, self.actor)
        if standing != "applicant":
            raise NotYourPart(standing=standing)
        self.actor.ensure_role(*FIRM_WRITERS)

    def apply(
        self,
        action: str,
        *,
        outcome: str = "",
        facts: dict[str, Any] | None = None,
        actor: Actor | None = None,
        since: datetime | None = None,
        asks: Collection[Question] = (),
        ending: EndingKind = "closed",
    ) -> Transition:
        """Perform a lifecycle transition, updating status, history and clock together.

        Raises ActionNotOpen or the first failing guard's error. The database rejects a status
        change without a history entry. `since` backdates the handling time. The user must
        confirm the transition's questions, and those in `asks`. `ending` is stored if it closes.
        """
        context = replace(self.context, actor=actor, on_behalf=False) if actor else self.context
        before = self.row.status
        transition = lifecycle.choose(context, action, outcome)
        if actor is None:
            questions.ask_before(self, transition, asks)
        self.refresh_names()
        if context.actor.audience == "contractor" or (transition.target or before) not in ENDED:
            self.release_from_leaver()
        if transition.target:
            turn.record_ending(self.row, transition.target, ending)
        if transition.target and before in transition.sources:
            self.row.status = transition.target
            if transition.target in _SETTLES_QUESTION_TO_FIRM:
                self.row.firm_asked_at = None
            self._store_meaning()
            self.update_turn()
            obligations.update_for_status(self, before)
        elif transition.target and self.row.appeal:  # under appeal: restored afterwards
            restored = {"status_before": transition.target}
            self.row.appeal = self.row.appeal.model_copy(update=restored)
        self.last_step = self._write_history(
            action, facts or {}, context.actor, internal=transition.internal
        )
        self.refresh_names()  # names were frozen if the case had ended
        at = since or self.received_at
        if not self.row.is_ex_officio:
            self._count_handling_time(transition, before, at)
        if "completion_reported" in (before, self.row.status):
            turn.expect_check(self.row, transition, at)
        for plugin in PLUGINS:
            plugin.on_transition(self, Change(action, before, at))
        return transition

    def _store_meaning(self) -> None:
        approval = self.approval if self.row.status in IN_FORCE else None
        self.row.meaning = approval.meaning if approval else None

    def _count_handling_time(self, transition: Transition, before: Status, at: datetime) -> None:
        change = handling_rounds.StatusChange(
            self.last_step.sequence, at, before, self.row.status, self.row.expected_by
        )
        handling_rounds.record(self.work.session, self.row, change)
        if transition.clock != "untouched":
            rule = self.type.definition.deadline
            clocks.advance(self.work.session, self.row, rule, transition.clock, at)
            self.row.estimated_by = None
        if before == "information_requested" != self.row.status and self.row.interim_due_at:
            self.schedule_interim_answer(at)  # the wait was the applicant's

    @property
    def has_open_question(self) -> bool:
        """Whether the firm has asked a question that is still unanswered."""
        return self.row.asked_at is not None

    def await_answer(self) -> None:
        """Record that the firm is waiting for an answer to a question."""
        self.row.asked_at = self.row.asked_at or self.work.now
        self.update_turn()

    def settle_question(self) -> None:
        """Record that the firm's question is answered or needs no answer."""
        self.row.asked_at = None
        self.update_turn()

    def update_turn(self) -> None:
        turn.update(self)

    def promise_answer(self) -> datetime | None:
        """Return the day of the answer to give in a letter, and store it for the pages.

        Unless the deadline was extended, that is no later than a deemed grant.
        """
        row, now = self.row, self.work.now
        deemed_at = first_ahead(now, grant.at if (grant := deemed_grant.find(self)) else None)
        is_earlier = deemed_at and (row.expected_by is None or deemed_at < row.expected_by)
        if is_earlier and not clocks.list_extensions(self.work.session, row):
            row.estimated_by = deemed_at
        return first_ahead(now, row.estimated_by, row.expected_by)

    def release_from_leaver(self) -> None:
        """Unassign an ended case that needs attention again, if its caseworker has left since."""
        row = self.row
        person = row.caseworker if row.status in ENDED else None
        if person and identity.has_left(self.work.session, row.utility, person.person_id):
            row.caseworker, system = None, Actor.system("cases", row.utility)
            self.note("unassign", {"caseworker": person.name}, actor=system)

    def refresh_names(self) -> None:
        """Store the current names of the case's people, and apply a firm rename or merger.

        Renames and mergers are recorded in the history. Only a merger is published, because other
        services identify firms by id. An ended case retains its names; only its access changes. A
        late request from the merged firm does not trigger the reassignment.
        """
        row, before, after = self.row, self.row.stored_firm, self.row.firm
        row.store_current_names()
        merged = before.firm_id != after.firm_id
        if after == before or (merged and self.actor.firm_id == before.firm_id):
            return
        row.firm = after
        system = Actor.system("cases", row.utility)
        facts = {"from": before.model_dump(), "to": after.model_dump()}
        self._write_history("firm_merged" if merged else "firm_renamed", facts, system)
        if merged:
            self.emit(FirmReplaced, actor=system, before=before, why="merged")

    def note(
        self,
        action: str,
        facts: dict[str, Any],
        *,
        actor: Actor | None = None,
        internal: bool = False,
        author: str = "",
    ) -> CaseHistory:
        """Add a history entry, shown in the timeline, without a transition.

        `author` is the firm that wrote the reason, if that is not the actor's.
        """
        by = actor or self.actor
        return self._write_history(action, facts, by, internal=internal, author=author)

    def emit[E: CaseEvent](
        self, event: type[E], *, actor: Actor | None = None, **facts: Any
    ) -> None:
        """Publish a case event with the fields common to all, and record it for the change feed."""
        if self._unpublished:
            facts["steps"] = step_records.of_steps(self.work.session, self._unpublished)
            self._unpublished = ()
        if (withheld := self.row.withheld) and withheld.applicant_id != self.row.firm.firm_id:
            self.row.withheld = withheld.model_copy(update={"applicant_id": self.row.firm.firm_id})
        deemed_grant.refresh(self)
        for plugin in PLUGINS:
            facts |= plugin.event_fields(self, event)
        built = self.event(event, **facts)
        self.work.emit(built, utility=self.row.utility, by=actor or self.actor)
        changes.record(self.work, self.row, built)
        self.notify_plugins(built)

    def notify_plugins(self, event: Event) -> None:
        for plugin in PLUGINS:
            plugin.on_event(self, event)

    def event[E: CaseEvent](self, event: type[E], **facts: Any) -> E:
        """Build a case event from the current state without publishing it."""
        return events.build(self, event, facts)

    def remove_files(self, ids: Collection[str]) -> None:
        """Remove the unsubmitted files among `ids` and publish `FilesRemoved`."""
        removed = documents.remove(self.work, self.row.id, ids)
        if removed:
            self.emit(FilesRemoved, document_ids=removed)

    def erase_draft(self) -> None:
        """Erase a draft's title, answers and files: personal data that is not archived."""
        self.row.title = ""
        self.set_form({})
        self.remove_files(documents.list_unsent(self.work.session, self.row.id))

    def mark_unread_change(self, by: Actor) -> None:
        """Flag the case as changed and unread for the utility if the firm acted, and vice versa.

        The system counts as the utility. What staff register for the applicant is news to both.
        """
        if by.audience == "contractor" or self.registered:
            self.mark_unread_for_staff()
        if by.audience != "contractor":
            self.row.firm_news_at = self.work.now

    def mark_unread_for_staff(self) -> None:
        """Flag the case as news for staff, so that they cannot decide on what they read before."""
        self.row.utility_news_at = self.work.now

    def set_form(self, form: dict[str, Any], unfinished: dict[str, Any] | None = None) -> None:
        """Replace all form answers and update the derived list and search columns."""
        form = with_map_answers(self.work.session, self.row, self.type, form)
        before = self.row.form
        self.row.form, self.row.unfinished = form, unfinished or {}
        self.row.urgent = self.type.is_urgent(form)
        client = self.client or self.row.addressee
        self.row.client_text = f"{client.name} {client.orgnr}".strip() if client else ""
        if self.type.property_field:
            places = self.type.properties(form)
            typed = (self.row.unfinished.get(self.type.property_field) or [{}])[0]
            unmatched = clean_line(str(typed.get("address") or ""))[:200]
            if self.row.submitted_at:  # an imported case may have only an address
                unmatched = self.row.place
            self.row.place = (places[0].address or str(places[0])) if places else unmatched
            self.row.property_text = " ".join(
                f"{place.address} {place.plot} {place.gnr}/{place.bnr} {place}" for place in places
            )
        self.row.index_answers(self.type.free_text(form))
        if self.row.received_at and form != before:
            self._store_meaning()
            for plugin in PLUGINS:
                plugin.on_form_changed(self, before)

    def move_to_zone(self, code: str) -> None:
        """Set the zone and, if the case is not yet in progress, its default caseworker."""
        row, session = self.row, self.work.session
        row.zone, self.zone = code, zones.find(session, row.utility, code)
        if row.status in {"submitted", "received"}:
            person_id = self.zone.default_caseworker_id if self.zone else None
            row.caseworker = identity.find_caseworker(session, row.utility, person_id)

    def route(self, zone: str, reason: str = "") -> None:
        """Route the case to another zone, recording it in the timeline and publishing `CaseRouted`.

        Use `LockedOrder.route_all` to move its orders too.
        """
        row = self.row
        facts = {"from": row.zone, "to": zone, "reason": reason}
        self.move_to_zone(zone)
        self.note("route", facts)
        self.emit(CaseRouted, zone=self.zone_contact)

    def schedule_interim_answer(self, since: datetime | None = None) -> None:
        """Schedule an interim answer in one month, if the case type requires one."""
        interim = self.type.definition.interim_answer and not self.row.is_ex_officio
        self.row.interim_due_at = interim_due(since or self.work.now) if interim else None

    def set_decision_aside(self) -> None:
        """Move the decision to `earlier_decisions` so that a new decision can be made."""
        row = self.row
        if row.decision is not None:
            row.earlier_decisions = [*row.earlier_decisions, row.decision]
        row.decision = row.lapses_at = row.started_at = row.completed_on = None
        row.lapse_warnings, row.accepted_by_rule, row.stage = 0, None, None
        self.schedule_interim_answer()
        self.update_turn()

    def start_appeal_period(self) -> None:
        """Record that a decision was just made: a person's period waits for its letter."""
        self.row.appeal_notice = "" if self.row.applicant.is_person else None

    def step_of(self, target: str) -> str:
        """Return the form step that contains the target of a deficiency letter item."""
        return self.type.step_of(target, self.row.form)

    def _write_history(
        self,
        action: str,
        facts: dict[str, Any],
        by: Actor,
        *,
        internal: bool = False,
        author: str = "",
    ) -> CaseHistory:
        row = self.row
        if not internal and by.audience == "operator":
            questions.ask_about_quotations(self, self.work.request)
        row.moves += 1
        row.version += 1
        row.updated_at = self.work.now
        self.mark_unread_change(by)
        if self.registered and by.audience == "operator":
            files = [*facts.get("document_ids", ()), *self.registered.document_ids]
            day = self.registered.received_on.isoformat()
            facts = {**facts, "received_on": day, "document_ids": list(dict.fromkeys(files))}
        entry = CaseHistory(
            case_id=row.id,
            sequence=row.moves,
            at=self.work.now,
            action=action,
            status=row.status,
            by_audience=by.audience,
            by_id=by.user_id,
            by_name=by.name,
            written_by=author or by.firm_id,
            internal=internal,
            facts=facts,
        )
        self.work.append(entry)
        is_letter = action in step_records.REMINDERS and row.applicant.is_person
        if (action in step_records.ACTIONS or is_letter) and row.received_at:
            self._unpublished += (entry,)
        return entry
