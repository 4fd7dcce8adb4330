"""The owner's part in one case, as it follows from the stored answers."""

from __future__ import annotations

from functools import cached_property

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.receipt import kind_of_work
from services.cases.contract.readers import FIRM_WRITERS
from services.cases.contract.types.enums import FirmTask
from services.cases.contract.types.owners import (
    OwnerAction,
    OwnerAnswerView,
    OwnerState,
    OwnerView,
    VoidReason,
)
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.owners import rules, store
from services.cases.owners.model import OwnerAnswer
from services.cases.owners.outcomes import WITH_LETTER, outcome_of
from services.cases.owners.rules import Owner, Subject
from services.cases.store import access, identity


class Consent:
    """A case's owner and answers. Make a new one after a change.

    With `former`, it is seen by that recipient, who has objected and has been replaced since.
    """

    def __init__(self, case: GuardedCase, former: str = "") -> None:
        self.case, self.row = case, case.row
        self.stored = store.OWNER.get(case.row)
        self.owner = self.stored or Owner()
        self.recipient = former or self.owner.contact

    @property
    def subject(self) -> Subject:
        row = self.row
        work = str(row.by_role.get("description", ""))
        return Subject(
            firm_id=row.firm_id,
            owner=row.client_text,
            property=row.property_text,
            work=work,
            kind=kind_of_work(self.case.type, row.form),
        )

    @cached_property
    def answers(self) -> list[OwnerAnswerView]:
        found = store.list_answers(self.case.work.session, self.row.id) if self.stored else ()
        return [
            OwnerAnswerView(
                kind=each.kind,
                at=each.at,
                recipient=each.recipient,
                firm=each.firm_name,
                reason=each.reason,
                void=self._why_void(each, kind, state),
            )
            for each, kind, state in found
        ]

    @property
    def state(self) -> OwnerState:
        if self.row.is_ex_officio and self.row.decision:  # the order took any comment into account
            return "informed"
        return rules.state_of(self.owner, self.answers)

    @property
    def own_answers(self) -> list[OwnerAnswerView]:
        """The recipient's answers, also those that no longer count."""
        return [
            each for each in self.answers if self.recipient and each.recipient == self.recipient
        ]

    @property
    def former_objectors(self) -> list[str]:
        """The replaced recipients whose last answer was an objection. They hear the outcome."""
        last = {each.recipient: each.kind for each in self.answers if "•" not in each.recipient}
        return [x for x, kind in last.items() if kind == "objected" and x != self.owner.contact]

    @property
    def is_recipient_fixed(self) -> bool:
        """Whether only staff may choose another recipient."""
        is_awaited = self.owner.is_chosen_by_staff and self.is_open
        return is_awaited or bool(self.own_answers) or self.state == "objected"

    @property
    def is_open(self) -> bool:
        """Whether the case still awaits the utility's answer, and involves the owner in that."""
        is_involved = self.owner.must_confirm or self.row.is_ex_officio
        return is_involved and self.row.status in BEING_HANDLED and not self.row.decision

    @property
    def may_answer(self) -> bool:
        is_present = self.recipient == self.owner.contact
        return is_present and self.is_open and len(self.own_answers) < rules.MAX_ANSWERS

    @property
    def own_answer(self) -> OwnerAnswerView | None:
        """The recipient's latest answer, if it still applies."""
        own = self.own_answers
        return own[-1] if own and not own[-1].void else None

    @property
    def firm_task(self) -> FirmTask | None:
        tasks: dict[OwnerState, FirmTask] = {
            "waiting": "owner_waiting",
            "objected": "owner_objected",
        }
        return tasks.get(self.state) if self.is_open and self.owner.must_confirm else None

    @property
    def actions(self) -> list[OwnerAction]:
        """What the actor may send. A firm must not override the owner's answer."""
        case, row, actor = self.case, self.row, self.case.actor
        if not (self.stored or row.is_ex_officio or outcome_of(row) in WITH_LETTER):
            return []
        if case.by_firm:
            is_applicant = access.access_level_of(row, actor) == "applicant"
            if not (is_applicant and actor.has(*FIRM_WRITERS) and actor.firm_approved):
                return []
        elif not actor.has("caseworker", "approver"):
            return []
        uses_links = identity.uses(case.work.session, row.utility, "owner_links")
        may_choose = not (case.by_firm and self.is_recipient_fixed)
        allowed: dict[OwnerAction, bool] = {
            "link": uses_links and (may_choose or bool(self.owner.contact)),
            "choose_recipient": uses_links and may_choose,
            "signature": case.by_firm and self.firm_task == "owner_waiting",
        }
        return [action for action, is_allowed in allowed.items() if is_allowed]

    def view(self) -> OwnerView:
        shown = rules.masked if self.case.by_firm else str
        answers = [x.model_copy(update={"recipient": shown(x.recipient)}) for x in self.answers]
        is_answered = answers and self.state != "waiting"
        return OwnerView(
            state=self.state,
            contact=shown(self.owner.contact),
            answered_at=answers[-1].at if is_answered else None,
            sent_at=self.owner.sent_at,
            answers=answers,
        )

    def _why_void(self, answer: OwnerAnswer, file_kind: str, file_state: str) -> VoidReason:
        if answer.kind == "objected":
            return ""
        if not (answer.subject and answer.subject.covers(self.subject)):
            return "changed"
        if answer.kind == "confirmed":
            return "" if answer.recipient == self.owner.contact else "other_recipient"
        if file_state == "quarantined":
            return "file_pending"
        is_clean = (file_kind, file_state) == (rules.SIGNATURE_KIND, "accepted")
        return "" if is_clean else "file_rejected"
