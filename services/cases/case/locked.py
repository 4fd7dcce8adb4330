"""A case that is being changed: status, history, clock and what is published go together."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from typing import Any, Self, TypeVar

from services.cases.case import obligations
from services.cases.case.visible import VisibleCase
from services.cases.contract.errors import CaseChanged, StaleVersion
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.drafts import FilesRemoved
from services.cases.contract.events.parties import FirmReplaced
from services.cases.contract.events.routing import CaseRouted
from services.cases.contract.party_errors import NotYourPart
from services.cases.domain import lifecycle
from services.cases.domain.deadlines import interim_due
from services.cases.domain.roles import FIRM_WRITERS, ensure_role
from services.cases.domain.rows.row import IN_FORCE, TO_BE_BUILT, Transition
from services.cases.model import CaseHistory
from services.cases.store import (
    access,
    cases,
    clocks,
    documents,
    identity,
    zones,
)
from services.chassis.db.work import Work
from services.chassis.messages import Actor, FieldError, InvalidRequest

E = TypeVar("E", bound=CaseEvent)


class LockedCase(VisibleCase):
    """A case locked until the transaction ends; every change of a case goes through here."""

    @classmethod
    def load(cls, work: Work, case_id: str) -> Self:
        """The case, to be changed. Raises CaseNotFound, also for one the actor may not see."""
        return cls(work, cases.lock(work, case_id))

    def ensure_open(self, action: str, *, seen: datetime | None = None) -> None:
        """Raises what `apply` would: ActionNotOpen, or the refusal of the first closed guard.

        Raises CaseChanged when the firm has sent something, or another decision was proposed, since
        the case was as it was `seen`.
        """
        lifecycle.ensure_open(self.context, action)
        proposed_at = self.row.proposal.proposed_at if self.row.proposal else None
        news = [at for at in (self.row.utility_news_at, proposed_at) if at]
        if seen and any(at > seen for at in news):
            raise CaseChanged

    def ensure_applicant(self) -> None:
        """Raises NotYourPart, RoleMissing: what commits the applicant is done by its writers."""
        standing = access.standing_of(self.row, self.actor)
        if standing != "applicant":
            raise NotYourPart(standing=standing)
        ensure_role(self.actor, *FIRM_WRITERS)

    def ensure_version(self, version: int) -> None:
        """Raises StaleVersion, naming who saved in between and when."""
        if version == self.row.version:
            return
        edited = self.row.last_edit
        if edited is None:
            raise StaleVersion(version=self.row.version)
        raise StaleVersion(version=self.row.version, by=edited.by.name, at=edited.at.isoformat())

    def apply(
        self,
        action: str,
        *,
        outcome: str = "",
        facts: dict[str, Any] | None = None,
        actor: Actor | None = None,
    ) -> Transition:
        """Make the transition, if the guards let the actor: status, history and clock together.

        Raises ActionNotOpen, or what the first closed guard refuses with. The database refuses a
        status without its entry in the history.
        """
        context = replace(self.context, actor=actor) if actor else self.context
        before = self.row.status
        transition = lifecycle.choose(context, action, outcome)
        self.refresh_names()
        if transition.target and before in transition.sources:
            self.row.status = transition.target
            if lifecycle.waiting_on(self.row.lifecycle, before) == "nobody":
                self.row.due_at = None  # of a question, which has no date of its own any more
            self._give_turn()
            obligations.update_for_status(self, before)
        elif transition.target and self.row.appeal:  # it comes back to where the work is by then
            changes = {"status_before": transition.target}
            self.row.appeal = self.row.appeal.model_copy(update=changes)
        self._write_history(action, facts or {}, context.actor, internal=transition.internal)
        self.refresh_names()  # a case that is opened again has the names of today
        if transition.clock != "untouched":
            rule = self.type.definition.deadline
            clocks.advance(self.work.session, self.row, rule, transition.clock, self.work.now)
        return transition

    @property
    def has_open_question(self) -> bool:
        """The firm has asked something, and nobody has answered."""
        return self.row.asked_at is not None

    def ensure_no_question(self, *, sure: bool, **doubts: bool) -> None:
        """Raises InvalidRequest while the firm waits for an answer, or for another of the doubts,
        unless the move is meant all the same.
        """
        doubts = {"question_open": self.has_open_question, **doubts}
        codes = [code for code, holds in doubts.items() if holds]
        if codes and not sure:
            raise InvalidRequest(errors=[FieldError(field="sure", code=code) for code in codes])

    def await_answer(self) -> None:
        """The firm asks something, or asks again."""
        self.row.asked_at = self.row.asked_at or self.work.now
        self.update_waiting_on()

    def settle_question(self) -> None:
        """It is answered, or needs no answer."""
        self.row.asked_at = None
        self.update_waiting_on()

    def update_waiting_on(self) -> None:
        """Where no move is waited for, a question waits for the utility, the oldest first; else the
        firm has the next step while something it builds must be mended, and then the utility, which
        is to look at it again.
        """
        row = self.row
        if lifecycle.waiting_on(row.lifecycle, row.status) != "nobody":
            return
        row.waiting_on, row.due_at = "nobody", None
        if row.asked_at:
            row.waiting_on, row.due_at = "utility", row.asked_at
        elif row.status in TO_BE_BUILT and self.after_approval.must_mend:
            row.waiting_on = "firm"
        elif row.status in TO_BE_BUILT and (since := self.after_approval.delivered_anew_at):
            row.waiting_on, row.due_at = "utility", since

    def _give_turn(self) -> None:
        """To the side with the next step."""
        row, side = self.row, lifecycle.waiting_on(self.row.lifecycle, self.row.status)
        if row.status == "completion_reported" and self.after_approval.checklist().owed:
            side = "firm"
        row.waiting_on = side
        self.update_waiting_on()

    def refresh_names(self) -> None:
        """Write down what its people are called now, and take over the firm's new name or the firm
        it was merged into; the history tells both. A case keeps the names it ends with.

        Other services are told of another firm alone: they know a firm by its id, not by its name.
        Of a case that has ended only who may read it changes. A late call of the firm that was
        merged does not take the case away from itself.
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

    def note(self, action: str, facts: dict[str, Any], *, actor: Actor | None = None) -> None:
        """An entry in the history without a transition: the timeline shows it."""
        self._write_history(action, facts, actor or self.actor)

    def emit(self, event: type[E], *, actor: Actor | None = None, **facts: Any) -> None:
        """Publish the event, with what all events of a case have in common."""
        self.work.emit(self.event(event, **facts), utility=self.row.utility, by=actor or self.actor)

    def event(self, event: type[E], **facts: Any) -> E:
        """The event as it would be published now."""
        row = self.row
        return event(
            case_id=row.id,
            revision=row.version,
            number=row.number,
            type=row.type,
            type_title=row.type_title,
            title=row.title,
            status=row.status,
            waiting_on=row.waiting_on,
            firm=row.firm,
            contact=row.contact,
            caseworker=row.caseworker,
            place=row.place,
            properties=[each.line for each in self.type.properties(row.form)],
            parties=row.parties,
            duties_open=row.status in IN_FORCE and self.after_approval.duties_open,
            previous_firms=row.previous_firms,
            **facts,
        )

    def remove_files(self, ids: Collection[str]) -> None:
        """Have those of the files erased that nobody has sent."""
        removed = documents.remove(self.work, self.row.id, ids)
        if removed:
            self.emit(FilesRemoved, document_ids=removed)

    def erase_draft(self) -> None:
        """Erase what a draft says: it may name people, and is no part of the archive."""
        self.row.title = ""
        self.set_form({})
        self.remove_files(documents.list_unsent(self.work.session, self.row.id))

    def mark_news(self, by: Actor) -> None:
        """The other side has something to look at; the system speaks for the utility."""
        if by.audience == "contractor":
            self.row.utility_news_at = self.work.now
        else:
            self.row.firm_news_at = self.work.now

    def set_form(self, form: dict[str, Any], unfinished: dict[str, Any] | None = None) -> None:
        """Replace all answers, and what lists and search show of them."""
        self.row.form, self.row.unfinished = form, unfinished or {}
        self.row.answers_text = self.type.free_text(form)
        self.row.urgent = self.type.is_urgent(form)
        client = self.type.client(form)
        self.row.client_text = f"{client.name} {client.orgnr}".strip() if client else ""
        if self.type.property_field:
            places = self.type.properties(form)
            self.row.place = (places[0].address or str(places[0])) if places else ""
            self.row.property_text = " ".join(
                f"{place.address} {place.plot} {place.gnr}/{place.bnr} {place}" for place in places
            )

    def move_to_zone(self, code: str) -> None:
        """Its contact is shown from now on; one nobody has taken yet gets the zone's caseworker."""
        row, session = self.row, self.work.session
        row.zone, self.zone = code, zones.find(session, row.utility, code)
        if row.status in {"submitted", "received"}:
            person_id = self.zone.default_caseworker_id if self.zone else None
            row.caseworker = identity.find_caseworker(session, row.utility, person_id)

    def route(self, zone: str, reason: str = "") -> None:
        """Another zone has the case from now on, and the timeline says so; `LockedOrder.route_all`
        gives it the orders as well.
        """
        row = self.row
        facts = {"from": row.zone, "to": zone, "reason": reason}
        self.move_to_zone(zone)
        self.note("route", facts)
        self.emit(CaseRouted, zone=self.zone_contact)

    def schedule_interim_answer(self) -> None:
        """The firm is to get an interim answer in a month, where the type gives one."""
        interim = self.type.definition.interim_answer
        self.row.interim_due_at = interim_due(self.work.now) if interim else None

    def set_decision_aside(self) -> None:
        """The decision no longer holds; it can still be read, and a new one is to be made."""
        row = self.row
        if row.decision is not None:
            row.earlier_decisions = [*row.earlier_decisions, row.decision]
        row.decision = row.lapses_at = row.started_at = row.completed_on = row.due_at = None
        row.lapse_warnings = 0
        self.schedule_interim_answer()

    def step_of(self, target: str) -> str:
        """The form step of what a letter's item is aimed at."""
        return self.type.step_of(target, self.row.form)

    def _write_history(
        self, action: str, facts: dict[str, Any], by: Actor, *, internal: bool = False
    ) -> None:
        row = self.row
        row.moves += 1
        row.version += 1
        row.updated_at = self.work.now
        self.mark_news(by)
        self.work.append(
            CaseHistory(
                case_id=row.id,
                sequence=row.moves,
                at=self.work.now,
                action=action,
                status=row.status,
                by_audience=by.audience,
                by_id=by.user_id,
                by_name=by.name,
                internal=internal,
                facts=facts,
            )
        )
