"""Views of a case, filtered by what the actor may see."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from services.cases.case import deemed_grant, done_report, drawings, events
from services.cases.case.guarded import GuardedCase
from services.cases.case.objections import (
    list_objections,
)
from services.cases.case.ordered_document import awaits_document
from services.cases.case.own_reference import (
    may_be_foreign,
    without_corrected_reference,
    without_reference,
)
from services.cases.case.plugins import PLUGINS
from services.cases.case.rows import shared_fields
from services.cases.case.visible_order import VisibleOrder
from services.cases.catalogue.comparison import newer_version
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.types.absences import AbsenceView
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.decisions import ProposalView
from services.cases.contract.types.deficiencies import PreparedLetter
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.firm_requests import FirmRequestView, TimeLimit
from services.cases.contract.types.opinions import OpinionView
from services.cases.contract.types.orders import OrderView
from services.cases.contract.types.parties import CaseLink, ClientView, PartyView, ZoneView
from services.cases.contract.types.publishing import NewerVersion
from services.cases.domain import lifecycle, time_limits
from services.cases.domain.guard_context import GuardContext
from services.cases.domain.inspections import needs_reinspection
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import APPROVED, BUILDING, IN_FORCE
from services.cases.domain.water import Water
from services.cases.domain.withheld import shown_to
from services.cases.model import Absence, WorkOrder, Zone
from services.cases.store import (
    absences,
    access,
    cases,
    dialogue,
    exemptions,
    firm_requests,
    identity,
    letters,
    objections,
    opinions,
    order_rules,
    orders,
    parties,
    utility_rules,
    zones,
)


class VisibleCase(GuardedCase):
    """A case that can build its view for the current actor."""

    @cached_property
    def zone(self) -> Zone | None:
        """The case's zone; None before the case is received and for the manual routing queue."""
        return zones.find(self.work.session, self.row.utility, self.row.zone)

    @property
    def zone_contact(self) -> ZoneView | None:
        return self.zone.view() if self.zone else None

    @property
    def appeal(self) -> AppealView | None:
        """The appeal filed against a decision, or None.

        A separate appeal case returns the appeal stored on the case whose decision it contests.
        """
        appealed = self.find_appealed_case()
        if appealed and appealed.appeal:
            return shown_to(self.actor, appealed.withheld, appealed.appeal)
        appeal = self.row.appeal
        if appeal and appeal.registered_for == "other_party" and self.by_firm:
            # The letter to the appeal body is an entry of the other party's case.
            is_lost = appeal.outcome in ("rejected", "upheld")
            is_set_aside = appeal.settled_at and not self.row.decision and not is_lost
            reason = appeal.reason if is_set_aside else ""
            return appeal.model_copy(update={"letter": "", "reason": reason})
        return appeal

    def ensure_own_draft(self, action: str) -> None:
        """Require the actor's own draft.

        Raises NotYourPart, or ActionNotOpen if it is submitted.
        """
        standing = access.access_level_of(self.row, self.actor)
        if standing != "applicant":
            raise NotYourPart(standing=standing)
        if self.row.status != "draft":
            raise ActionNotOpen(action=action, status=self.row.status, reason="status")

    @property
    def by_party(self) -> bool:
        """Whether the actor's firm is a party to another firm's case."""
        return access.access_level_of(self.row, self.actor) not in {"applicant", "utility"}

    @property
    def sees_pipes(self) -> bool:
        """Whether the actor is the applicant firm of unfinished work that a person approved."""
        row, actor = self.row, self.actor
        is_working = row.work_status in (*APPROVED, *BUILDING) and bool(self.work_terms)
        is_applicant = access.access_level_of(row, actor) == "applicant"
        return is_working and is_applicant and actor.firm_approved and not row.accepted_by_rule

    def view(self, *, same_related: bool = False) -> CaseView:
        """Build the view for the case page. A proposed decision is shown to staff only.

        `same_related` saves a query if the operation added no row that `related` has a flag for.
        """
        with self.work.reading():
            whole = self.whole_view(same_related=same_related)
        return shown_to(self.actor, self.row.withheld, whole)

    def whole_view(self, *, same_related: bool = False) -> CaseView:
        """Build the view with its shielded text, for a snapshot that is masked when it is read."""
        if not same_related:
            self.refresh_related()
        row, session, after = self.row, self.work.session, self._after_approval_fields()
        listed, applicant = shared_fields(row), self._applicant()
        if self.by_party:
            listed["own_reference"] = ""
        prepared, newer = self._prepared_letter(), self._newer_version()
        context = replace(self.context, on_behalf=False)
        actions = lifecycle.available_actions(context)
        related = self.related
        placed = orders.list_of_case(session, row.id) if related.orders else []
        sent = letters.list_views(session, row.id) if related.letters else []
        if may_be_foreign(row, self.actor):
            sent = [without_corrected_reference(row.roles, each) for each in sent]
        requests = self._requests() if related.requests else []
        time_limit = self._time_limit(requests)
        grant = None if self.by_firm else deemed_grant.find(self)
        return CaseView(
            **listed,
            **after,
            **self._objection_fields(),
            **{name: x for plugin in PLUGINS for name, x in plugin.view_fields(self).items()},
            tasks=[],  # pydantic deep-copies the default of an omitted list
            matched_answers=[],
            utility=row.utility,
            type_version=row.type_version,
            case_class=row.case_class,
            created_at=row.created_at,
            received_at=row.received_at,
            complete_at=row.complete_at,
            zone_contact=related.zone,
            zone_name=related.zone.name if related.zone else "",
            values=without_reference(row.roles, row.form) if self.by_party else row.form,
            unfinished=row.unfinished,
            origin=row.origin,
            channel=row.channel,
            properties=self.type.properties(row.form),
            client=self.client or row.addressee or self._client_of_main_case(),
            ex_officio=row.is_ex_officio,
            deemed_grant=grant,
            deemed_at=grant.at if grant else None,
            awaits_notice=row.awaits_notice,
            deficiencies=sent,
            prepared=prepared,
            proposal=None if self.by_firm else self._proposal(),
            away=self._absence_views(),
            waits_for_absent=self._waits_for_absent(),
            intake_rules=None if self.by_firm else row.intake_rules,
            accepted_by_rule=row.accepted_by_rule,
            closes_on_acceptance=row.status in BEING_HANDLED and done_report.find(self) is not None,
            approval=self.approval,
            needs_decision=self.needs_decision,
            awaits_document=awaits_document(self),
            opinions=self._opinions() if related.opinions else [],
            decision=row.decision,
            earlier_decisions=row.earlier_decisions,
            appeal=self.appeal,
            started_at=row.started_at,
            completed=row.is_completed,
            completion_letter_at=row.completion_letter_at if row.is_completed else None,
            requests=requests,
            time_limit=time_limit,
            lapses_at=None if row.status == "closed" else self.lapses_at,
            orders=self._order_views(placed) if placed else [],
            water_off=Water(placed).is_off,
            turn_on_missing=Water(placed).lacks_turn_on_order,
            inspect_again=needs_reinspection(placed),
            duties=self._duties() if related.duties else [],
            order_kinds=self.order_kinds,
            actions=actions,
            applicant_actions=self._applicant_actions(context, time_limit),
            newer=newer,
            sequence=row.version,
            parties=[applicant, *(self._other_parties() if related.parties else ())],
            standing=access.access_level_of(row, self.actor),
            sees_pipes=self.sees_pipes,
            contact=row.contact,
            exemptions=self._exemptions() if related.exemptions else [],
            continues=cases.get_link(session, row.continues),
            follows=self._followed(),
            effect=self.effect,
            effects=row.effects.current,
            drawings=drawings.current(self),
            replaces_drawings=drawings.replaces(self),
            unread=self._count_unread() if related.messages else 0,
        )

    def _after_approval_fields(self) -> dict[str, Any]:
        """Return the view fields for the checklist and the orders required before work starts."""
        if self.row.status not in IN_FORCE:
            return {"orders_first": []}
        first = self.after_approval.list_orders_first()
        return {
            "checklist": self.after_approval.checklist(),
            "orders_first": [order_kinds()[kind].label for kind in first],
        }

    def _objection_fields(self) -> dict[str, Any]:
        related, row = self.related, self.row
        may_have_any = related.opinions or related.messages or related.supplements
        query = bool(may_have_any or row.status in IN_FORCE or row.plugin_data)
        found = list_objections(self, query=query)
        blocked_by = self.row.acceptance_blocked_by or []
        return {
            "objections": found,
            "objection_kinds": objections.kinds_of(found),
            "acceptance_blocked_by": blocked_by if objections.are_visible_to(self.actor) else [],
        }

    def _applicant_actions(
        self, context: GuardContext, limit: TimeLimit | None
    ) -> list[ActionView]:
        if self.by_firm or not self.actor.has("caseworker", "approver"):
            return []
        actions = lifecycle.available_actions(replace(context, on_behalf=True))
        more_time = [ActionView(name="request_more_time", enabled=True)] if limit else []
        return [*(each for each in actions if each.name != "order_work"), *more_time]

    def _client_of_main_case(self) -> ClientView | None:
        main = None if self.type.property_field or not self.find_followed_case() else self.main_case
        return events.client_for_firm(main) if main else None

    def _followed(self) -> CaseLink | None:
        followed = self.find_followed_case()
        return CaseLink(case_id=followed.id, number=followed.number) if followed else None

    def _order_views(self, placed: Sequence[WorkOrder]) -> list[OrderView]:
        taken = order_rules.get(self.work.session, self.row.utility)
        return [VisibleOrder(self.work, each, taken).whole_view() for each in placed]

    def _duties(self) -> list[DutyView]:
        own = utility_rules.get(self.work.session, self.row.utility)
        return [duty.view(self.row, own) for duty in self.after_approval.duties]

    def _opinions(self) -> list[OpinionView]:
        is_staff = access.reads_internal_text(self.actor)
        return opinions.list_views(self.work, self.row) if is_staff else []

    def _requests(self) -> list[FirmRequestView]:
        if access.access_level_of(self.row, self.actor) not in {"applicant", "utility"}:
            return []
        return firm_requests.list_of_case(self.work, self.row)

    def _time_limit(self, requests: Sequence[FirmRequestView]) -> TimeLimit | None:
        row = self.row
        if access.access_level_of(row, self.actor) not in {"applicant", "utility"}:
            return None
        limit = time_limits.current(row.work_status, row.due_at, self.lapses_at, row.work_due_at)
        return limit if limit and not time_limits.is_already_requested(limit, requests) else None

    def _proposal(self) -> ProposalView | None:
        proposal, news_at = self.row.proposal, self.row.utility_news_at
        if proposal is None or proposal.proposed_at is None or news_at is None:
            return proposal
        return proposal.model_copy(update={"news_since": news_at > proposal.proposed_at})

    @cached_property
    def absences(self) -> Sequence[Absence]:
        """The current absences of the utility's approvers."""
        return absences.list_current(self.work.session, self.row.utility, self.work.now)

    def eligible_approvers(self, author: str) -> set[str]:
        """Return the ids of the approvers who may decide `author`'s proposal, present or not."""
        approvers = identity.list_staff(self.work.session, self.row.utility, "approver")
        return {
            each.person_id
            for each in approvers
            if each.person_id != author or self.may_be_decided_alone
        }

    def all_absent(self, approvers: set[str]) -> bool:
        """Return whether `approvers` is not empty and every approver in it is absent."""
        return bool(approvers) and approvers <= {each.person_id for each in self.absences}

    def _waits_for_absent(self) -> bool:
        proposal = self.row.proposal
        if self.by_firm or self.row.status != "awaiting_approval" or proposal is None:
            return False
        author = proposal.proposed_by.person_id if proposal.proposed_by else ""
        return self.all_absent(self.eligible_approvers(author))

    def _absence_views(self) -> list[AbsenceView]:
        """Return the current absences, for staff only and only while the case awaits approval."""
        if self.by_firm or self.row.status != "awaiting_approval":
            return []
        return [absences.view(self.work.session, each) for each in self.absences]

    def _prepared_letter(self) -> PreparedLetter | None:
        """Return the deficiency letter draft, for staff only and only when a letter can be sent."""
        if self.by_firm or self.row.status not in {"in_progress", "supplemented"}:
            return None
        return letters.get_prepared(self.work.session, self.row.id)

    def _newer_version(self) -> NewerVersion | None:
        if not self.by_firm or self.row.status != "draft" or self.newer_type is None:
            return None
        return newer_version(self.type, self.newer_type, self.row.draft_values)

    def _applicant(self) -> PartyView:
        return PartyView(
            party_id=None,
            firm=self.row.firm,
            role="SOK",
            right="contribute",
            state="active",
            since=self.row.created_at,
        )

    def _other_parties(self) -> list[PartyView]:
        """Return the parties; only the applicant and staff see unanswered invitations."""
        sees_all = access.access_level_of(self.row, self.actor) in {"applicant", "utility"}
        others = parties.list_current(self.work.session, self.row.id)
        return [party.view() for party in others if sees_all or party.state == "active"]

    def _exemptions(self) -> list[ExemptionView]:
        """Return the valid exemptions from an intake freeze for the actor's firm, or for the
        applicant if the actor has no firm.
        """
        firm_id = self.actor.firm_id or self.row.firm_id
        valid = exemptions.list_for_case(self.work.session, self.row, firm_id, self.work.now)
        return [exemption.view() for exemption in valid]

    def _count_unread(self) -> int:
        return dialogue.count_unread(self.work.session, self.actor, self.row.id)
