"""Which case events enter the change feed, under which type, and who may see them."""

from __future__ import annotations

from typing import Literal

from services.cases.contract.events import (
    appeals,
    completion,
    decisions,
    deficiencies,
    dialogue,
    documents,
    drafts,
    duties,
    effects,
    endings,
    exemptions,
    firm_requests,
    firms_on_case,
    journal,
    life,
    meters,
    orders,
    owners,
    parties,
    routing,
    urgent_work,
    waiting,
)
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.feed import ChangeType

UTILITY = ""
"""The reader id of the utility's own feed. A firm's is its firm id."""
Reach = Literal["utility", "applicant", "parties"]
"""The widest circle that sees a change. Each includes the ones before it."""

_EVENTS: dict[ChangeType, tuple[type[CaseEvent], ...]] = {
    "case.created": (life.CaseCreated,),
    "case.submitted": (life.CaseReceived,),
    "case.assigned": (life.CaseAssigned,),
    "case.information_requested": (deficiencies.InformationRequested, deficiencies.LetterExtended),
    "case.supplemented": (deficiencies.SupplementSent,),
    "case.decided": (
        decisions.DecisionRecorded,
        decisions.StatementGiven,
        completion.NoticeAccepted,
    ),
    "case.decision_corrected": (decisions.DecisionCorrected,),
    "case.appealed": (appeals.CaseAppealed,),
    "case.work_started": (waiting.WorkStarted,),
    "case.completion_reported": (completion.CompletionReported,),
    "case.documentation_delivered": (completion.DocumentationDelivered,),
    "case.documentation_returned": (completion.DocumentationReturned,),
    "case.documentation_approved": (completion.DocumentationApproved,),
    "case.withdrawn": (life.CaseWithdrawn,),
    "case.closed": (
        endings.CaseClosed,
        endings.CaseClosedUnanswered,
        waiting.CaseLapsed,
        drafts.DraftExpired,
    ),
    "case.reopened": (endings.CaseReopened,),
    "case.parties_changed": (
        firms_on_case.PartyAnswered,
        firms_on_case.PartyEnded,
        firms_on_case.PartyCorrected,
        firms_on_case.PartyInvited,
        firms_on_case.ContactChanged,
        parties.FirmReplaced,
    ),
    "case.transferred": (firms_on_case.FirmChangedOnCase,),
    "case.message_sent": (dialogue.MessageSent,),
    "case.document_published": (documents.DocumentPutIn,),
    "case.shielding_changed": (journal.ShieldingChanged,),
    "case.proposal_changed": (
        decisions.DecisionProposed,
        decisions.ProposalDeclined,
        decisions.ProposalTakenBack,
    ),
    "case.updated": (
        owners.OwnerAnswered,
        owners.OwnerLinkIssued,
        owners.RepairLetterOrdered,
        appeals.AppealPrepared,
        appeals.AppealHandled,
        decisions.ReversalHandled,
        effects.CaseAffected,
        completion.ItemDelivered,
        completion.FileTakenBack,
        completion.ItemChecked,
        completion.CompletionLetterOrdered,
        deficiencies.ItemsWaived,
        deficiencies.AnswerDateSet,
        deficiencies.SupplementAccepted,
        duties.DutyAnswered,
        firm_requests.TimeRequested,
        firm_requests.TimeRequestSettled,
        firm_requests.TakeoverRequested,
        firm_requests.TakeoverSettled,
        firms_on_case.NewApplicationNeeded,
        firms_on_case.OwnReferenceChanged,
        life.CaseFollowed,
        life.CaseRestored,
        life.PostingRecorded,
        life.RegistrationCorrected,
        meters.MeterWorkReported,
        routing.CaseRouted,
        urgent_work.ApplicationOwed,
        waiting.CaseExtended,
        waiting.InterimAnswerGiven,
    ),
    "order.placed": (orders.OrderPlaced, orders.UrgentOrderRegistered),
    "order.planned": (orders.OrderPlanned,),
    "order.rejected": (orders.OrderRejected,),
    "order.postponed": (orders.OrderPostponed,),
    "order.cancelled": (orders.OrderCancelled,),
    "order.updated": (orders.OrderProgressed, orders.OrderReopened, orders.OrderRouted),
}
TYPE_OF = {event: name for name, events in _EVENTS.items() for event in events}
OMITTED = frozenset(
    {
        life.CaseSubmitted,
        life.PersonNotified,
        life.ReceiptReissued,
        completion.DocumentationReminded,
        decisions.DecisionReminded,
        decisions.DeemedGrantWarned,
        dialogue.MessagesWaiting,
        drafts.DraftExpiring,
        drafts.FilesRemoved,
        duties.DutyReminded,
        exemptions.FreezeComesUp,
        journal.JournalRestated,
        journal.OpinionRecorded,
        waiting.LetterReminded,
        orders.OrderUnanswered,
        waiting.LapseWarned,
        waiting.WorkReminded,
    }
)
"""Reminders and housekeeping, which change nothing that a client reads."""
_APPLICANT_ONLY = (
    firms_on_case.PartyInvited,
    firm_requests.TimeRequested,
    firm_requests.TimeRequestSettled,
    firm_requests.TakeoverEvent,
)


def type_of(event: CaseEvent) -> ChangeType | None:
    """Return the type of the change that an event reports; None if the feed omits it."""
    if isinstance(event, decisions.ReversalHandled) and event.step == "reversed":
        return "case.decision_reversed"
    return TYPE_OF.get(type(event))


def reach_of(event: CaseEvent) -> Reach:
    """Return who may see the change that an event reports."""
    if type_of(event) == "case.proposal_changed":
        return "utility"
    if isinstance(event, completion.ItemChecked) and not event.at_once:
        return "utility"
    return "applicant" if isinstance(event, _APPLICANT_ONLY) else "parties"
