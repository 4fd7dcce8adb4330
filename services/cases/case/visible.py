"""A case as one actor sees it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.visible_order import VisibleOrder
from services.cases.catalogue.comparison import newer_version
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.errors import ActionNotOpen
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.types.absences import AbsenceView
from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.case import CaseRow, CaseView
from services.cases.contract.types.decisions import ProposalView
from services.cases.contract.types.deficiencies import PreparedLetter
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.orders import OrderView
from services.cases.contract.types.parties import CaseLink, PartyView, ZoneView
from services.cases.contract.types.publishing import NewerVersion
from services.cases.domain import lifecycle
from services.cases.domain.inspections import is_to_inspect_again
from services.cases.domain.rows.row import IN_FORCE
from services.cases.domain.water import Water
from services.cases.model import Absence, Case, WorkOrder, Zone
from services.cases.store import (
    absences,
    access,
    cases,
    dialogue,
    exemptions,
    identity,
    letters,
    order_rules,
    orders,
    parties,
    utility_rules,
    zones,
)
from services.cases.store.search import ListedCase
from services.chassis.messages import Actor


class VisibleCase(GuardedCase):
    """A case as the actor may see it."""

    @cached_property
    def zone(self) -> Zone | None:
        """Who handles the area; None before the case is received, and for the fallback zone."""
        return zones.find(self.work.session, self.row.utility, self.row.zone)

    @property
    def zone_contact(self) -> ZoneView | None:
        """Whom to reach about the case."""
        return self.zone.view() if self.zone else None

    @property
    def appeal(self) -> AppealView | None:
        """Of the decision; of a case that is an appeal, as it stands with the case it is about."""
        appealed = self.find_appealed_case()
        return appealed.appeal if appealed else self.row.appeal

    def ensure_own_draft(self, action: str) -> None:
        """Raises NotYourPart for a firm that only takes part, ActionNotOpen after submit."""
        standing = access.standing_of(self.row, self.actor)
        if standing != "applicant":
            raise NotYourPart(standing=standing)
        if self.row.status != "draft":
            raise ActionNotOpen(action=action, status=self.row.status, reason="status")

    def view(self) -> CaseView:
        """The case page; a proposal is the utility's own until it is decided."""
        row, session, after = self.row, self.work.session, self._after_approval_fields()
        listed, applicant = shared_fields(row), self._applicant()
        prepared, newer = self._prepared_letter(), self._newer_version()
        actions = lifecycle.available_actions(self.context)
        related = cases.find_related(self.work, row)
        placed = orders.list_of_case(session, row.id) if related.orders else []
        return CaseView(
            **listed,
            **after,
            utility=row.utility,
            type_version=row.type_version,
            case_class=row.case_class,
            created_at=row.created_at,
            received_at=row.received_at,
            complete_at=row.complete_at,
            zone_contact=self.zone_contact,
            zone_name=self.zone.name if self.zone else "",
            values=row.form,
            unfinished=row.unfinished,
            origin=row.origin,
            properties=self.type.properties(row.form),
            client=self.type.client(row.form),
            deficiencies=letters.list_views(session, row.id) if related.letters else [],
            prepared=prepared,
            proposal=None if self.by_firm else self._proposal(),
            away=self._away(),
            waits_for_absent=self._waits_for_absent(),
            decision=row.decision,
            earlier_decisions=row.earlier_decisions,
            appeal=self.appeal,
            started_at=row.started_at,
            lapses_at=None if row.status == "closed" else row.lapses_at,
            orders=self._order_views(placed) if placed else [],
            turn_on_missing=Water(placed).is_forgotten,
            inspect_again=is_to_inspect_again(placed),
            duties=self._duties() if related.duties else [],
            order_kinds=self.order_kinds,
            actions=actions,
            newer=newer,
            sequence=row.version,
            parties=[applicant, *(self._other_parties() if related.parties else ())],
            standing=access.standing_of(row, self.actor),
            contact=row.contact,
            exemptions=self._exemptions() if related.exemptions else [],
            continues=cases.get_link(session, row.continues),
            follows=self._followed(),
            unread=self._count_unread() if related.messages else 0,
        )

    def _after_approval_fields(self) -> dict[str, Any]:
        """The checklist, and what must be ordered before the work starts."""
        if self.row.status not in IN_FORCE:
            return {}
        first = self.after_approval.list_orders_first()
        return {
            "checklist": self.after_approval.checklist(),
            "orders_first": [order_kinds()[kind].label for kind in first],
        }

    def _followed(self) -> CaseLink | None:
        followed = self.find_followed_case()
        return CaseLink(case_id=followed.id, number=followed.number) if followed else None

    def _order_views(self, placed: Sequence[WorkOrder]) -> list[OrderView]:
        taken = order_rules.get(self.work.session, self.row.utility)
        return [VisibleOrder(self.work, each, taken).view() for each in placed]

    def _duties(self) -> list[DutyView]:
        own = utility_rules.get(self.work.session, self.row.utility)
        return [duty.view(self.row, own) for duty in self.after_approval.duties]

    def _proposal(self) -> ProposalView | None:
        proposal, news_at = self.row.proposal, self.row.utility_news_at
        if proposal is None or proposal.proposed_at is None or news_at is None:
            return proposal
        return proposal.model_copy(update={"news_since": news_at > proposal.proposed_at})

    @cached_property
    def absences(self) -> Sequence[Absence]:
        """Approvers who are away now."""
        return absences.list_running(self.work.session, self.row.utility, self.work.now)

    def other_approvers(self, author: str) -> set[str]:
        """Who may decide what the author proposes, away or not."""
        approvers = identity.list_staff(self.work.session, self.row.utility, "approver")
        return {each.person_id for each in approvers} - {author}

    def all_away(self, approvers: set[str]) -> bool:
        """None of them is there now; there are some."""
        return bool(approvers) and approvers <= {each.person_id for each in self.absences}

    def _waits_for_absent(self) -> bool:
        proposal = self.row.proposal
        if self.by_firm or self.row.status != "awaiting_approval" or proposal is None:
            return False
        author = proposal.proposed_by.person_id if proposal.proposed_by else ""
        return self.all_away(self.other_approvers(author))

    def _away(self) -> list[AbsenceView]:
        """For staff alone, and only while somebody is to decide."""
        if self.by_firm or self.row.status != "awaiting_approval":
            return []
        return [absences.view(self.work.session, each) for each in self.absences]

    def _prepared_letter(self) -> PreparedLetter | None:
        """For staff alone, and only where a letter may be sent."""
        if self.by_firm or self.row.status not in {"in_progress", "supplemented"}:
            return None
        return letters.get_prepared(self.work.session, self.row.id)

    def _newer_version(self) -> NewerVersion | None:
        if not self.by_firm or self.row.status != "draft" or self.newer_type is None:
            return None
        return newer_version(self.type, self.newer_type, self.row.written)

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
        """Who has not answered is not shown to other parties."""
        sees_all = access.standing_of(self.row, self.actor) in {"applicant", "utility"}
        others = parties.list_current(self.work.session, self.row.id)
        return [party.view() for party in others if sees_all or party.state == "active"]

    def _exemptions(self) -> list[ExemptionView]:
        """Those of a firm that takes part are shown to that firm alone."""
        firm_id = self.actor.firm_id or self.row.firm_id
        valid = exemptions.list_for_case(self.work.session, self.row, firm_id, self.work.now)
        return [exemption.view() for exemption in valid]

    def _count_unread(self) -> int:
        counts = dialogue.count_unread(self.work.session, self.actor, [self.row.id])
        return counts.get(self.row.id, 0)


def shared_fields(case: Case) -> dict[str, Any]:
    """The fields that a list and the case page have in common."""
    return {
        "case_id": case.id,
        "number": case.number,
        "type": case.type,
        "type_title": case.type_title,
        "title": case.title,
        "status": case.status,
        "waiting_on": case.waiting_on,
        "question": case.asked_at is not None,
        "firm": case.firm,
        "place": case.place,
        "zone": case.zone,
        "caseworker": case.caseworker,
        "submitted_at": case.submitted_at,
        "expected_by": case.expected_by,
        "due_at": case.due_at,
        "updated_at": case.updated_at,
        "version": case.version,
        "urgent": case.urgent,
        "edited": case.last_edit if case.status == "draft" else None,
    }


def case_row(listed: ListedCase, actor: Actor, unread: int = 0, found_in: str = "") -> CaseRow:
    """A case in a list, marked when the other side has done something since the reader looked."""
    case, seen_at = listed.case, listed.seen_at
    news_at = case.firm_news_at if actor.audience == "contractor" else case.utility_news_at
    return CaseRow(
        **shared_fields(case),
        zone_name=listed.zone_name or "",
        unread=unread,
        news=news_at is not None and (seen_at is None or seen_at < news_at),
        found_in=found_in,
    )
